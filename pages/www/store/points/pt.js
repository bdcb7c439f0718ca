/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  none: 'Ainda não há pontos de levantamento. Em cada ponto, um vizinho recolhe as encomendas do bairro e entrega os sacos. Pode abrir uma compra em grupo em vários pontos de uma vez.',
  add: 'Adicionar ponto',
  edit: 'Editar',
  positionHint: 'A posição é pública. Escolha a entrada do bairro, e não a porta de quem organiza.',
  name: 'Nome público',
  nameHint: 'Por exemplo, o nome do bairro, sem o número da porta.',
  share: 'Parte de quem organiza (%)',
  shareHint: 'Dos artigos entregues. É a loja que a paga. Uma alteração aplica-se às novas compras em grupo.',
  directions: 'Onde levantar (opcional)',
  directionsHint: 'Só os clientes com encomenda confirmada veem isto. Quem organiza também o pode preencher.',
  shareOf: percent => `Parte de ${percent}%`,
  noOrganiser: 'Sem organizador',
  invitedUntil: day => `Convite válido até ${day}`,
  invite: 'Convidar organizador',
  replace: 'Convidar outro organizador',
  newLink: 'Nova ligação de convite',
  sendLink: 'Envie esta ligação só a quem vai organizar. Funciona uma vez, e quem a aceitar fica com o ponto.',
  remove: 'Remover organizador',
  removeMeans:
    'Quem organiza perde logo o acesso, e as suas indicações são removidas. As compras em curso continuam, e a loja entrega os sacos.',
  withdraw: 'Retirar o convite',
  withdrawMeans: 'A ligação deixa de funcionar.',
  retire: 'Desativar o ponto',
  retireMeans:
    'Deixa de ser possível abrir compras em grupo aqui, e o organizador é removido. O relatório mantém-se. Não é possível anular.',
  retired: 'Desativado',
};
