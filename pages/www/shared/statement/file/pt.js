/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;
/** @type {typeof import('./zh.js').default} */
export default {
  statement: 'Extrato',
  day: 'Data',
  time: 'Hora',
  account: 'Conta',
  event: 'Operação',
  orderNumber: 'N.º da encomenda',
  orderDay: 'Data da encomenda',
  store: 'Loja',
  courier: 'Estafeta',
  otherParty: 'Pago a ou por',
  reference: 'Referência',
  adjustmentReason: 'Motivo do ajuste',
  total: 'Total',
  balance: 'Saldo',
  currency: 'Moeda',
  id: 'ID do registo',
  opening: 'Saldo inicial',
  voucher: 'Vale',
  voucherAmount: 'Parte paga por vale',
};
