/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Os meus pontos de levantamento',
  none: 'Não organiza nenhum ponto de levantamento',
  noneWhy: 'A loja convida os organizadores com uma ligação.',
  share: percent => `A sua parte: ${percent}%`,
  shareLink: 'Partilhar ligação',
  linkTitle: name => `Compras em grupo em ${name}`,
  linkMeans: 'Esta ligação abre sempre a próxima compra em grupo. Pode afixá-la na conversa.',
  orders: count => `${count} ${count === 1 ? 'encomenda' : 'encomendas'}`,
  noRounds: 'De momento, a loja não tem compras em grupo neste ponto.',
  roundGone: 'Já não pode ver estes sacos. Só quem organiza o ponto os vê, até três dias depois da entrega.',
  directions: 'Onde levantar',
  directionsHint: 'Por exemplo, o prédio e o andar. Só a loja e os vizinhos com encomenda confirmada veem isto.',
  noDirections: 'Por preencher. Os vizinhos só veem o nome do ponto.',
  change: 'Alterar',
  leave: 'Deixar de organizar',
  leaveMeans:
    'Deixa de poder registar encomendas e ver os sacos, e as suas indicações são removidas. As compras em curso continuam, por isso avise primeiro a loja. O relatório mantém-se.',
  former: 'Já não organiza este ponto',
  invitation: 'Convite para organizar',
  invitationMeans:
    'Quem organiza partilha a ligação das compras em grupo, regista encomendas dos vizinhos e entrega os sacos. A loja paga-lhe diretamente a sua parte.',
  yourName: 'O seu nome',
  yourNameHint: 'Só a loja o vê.',
  accept: 'Aceitar e organizar',
};
