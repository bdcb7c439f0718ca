/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  coupon: 'Cupão',
  voucher: 'Vale',
  offer: (amount, minimum) => `${amount} de desconto em ${minimum}`,
  add: (lacking, amount) => `Junte ${lacking} para ${amount} de desconto`,
  reduced: sum => `Se os artigos em falta não forem substituídos, não os paga e o desconto fica em cerca de ${sum}.`,
  ageRestricted: 'O vale não se aplica a artigos com limite de idade',
  left: count => `${count === 1 ? 'Resta' : 'Restam'} ${count}`,
  festival: 'Festival',
};
