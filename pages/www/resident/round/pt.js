/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  orDelivery: 'Ou receba em casa, com a taxa habitual',
  rules:
    'Pode cancelar sem custos até ao fecho. Se houver poucas encomendas, a sua é cancelada e reembolsada na totalidade.',
  goShopping: 'Ir para a loja',
  alreadyJoined: 'Já aderiu a esta compra em grupo. Para mudar os artigos, cancele a encomenda e encomende de novo.',
  yours: 'Ver a sua encomenda',
  toRound: 'Ver a compra em grupo',
  noRound: 'Não há compras em grupo abertas aqui',
  noRoundWhy: 'Esta ligação abrirá a próxima.',
  bagName: 'Nome no seu saco',
  bagNameHint: 'Quem organiza e a loja veem-no. Levanta o saco com este nome.',
  bagNameExample: 'Por exemplo, 3.º Esq. Ana',
  order: 'Encomendar',
  ordered: 'Já encomendou',
  soldOut: 'Esgotado',
  noMenu: 'A próxima ementa ainda não foi publicada',
  portionsLeft: n => `${n === 1 ? 'Resta' : 'Restam'} ${n} ${n === 1 ? 'dose' : 'doses'}`,
  freeToCancel: 'Pode cancelar sem custos até à hora limite.',
  toWeek: 'Ver a ementa da semana',
  alreadyOrdered: 'Já encomendou esta refeição. Para a alterar, cancele a encomenda e faça outra.',
};
