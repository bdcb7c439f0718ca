/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  nowPickup: order => `${order} passou a levantamento na loja`,
  goodsOnly: sum => `O cliente paga ${sum}, sem taxa de entrega.`,
  sentAgain: order => `${order} foi reenviada por um operador`,
  cameAfterAll: 'O cliente afinal recebeu-a e o saco já não volta.',
  paidAsUsual: 'Recebe como habitualmente.',
  earns: sum => `Recebe ${sum} por esta encomenda.`,
  costs: sum => `Esta encomenda custa-lhe ${sum}.`,
  earnsNothing: 'Nada foi lançado na sua conta.',
};
