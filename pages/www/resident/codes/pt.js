/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  codes: 'Os meus códigos',
  alsoOffline: 'Disponíveis sem ligação',
  courier: 'Diga ao estafeta',
  atStore: store => `Mostre ao balcão: ${store}`,
  aStore: 'loja',
  comesAt: (what, time) => `${what}, às ${time}`,
  locker: cell => `Cacifo ${cell}`,
  putIn: cell => `Deposite no cacifo ${cell}`,
  medicine: 'Armário de medicamentos',
  bin: name => `Contentor em ${name}`,
  until: time => `Válido até ${time}`,
  from: time => `Válido a partir de ${time}`,
  keypad: code => `Teclado, se houver: ${code}`,
  look: 'Detalhes',
  nothing: 'Sem códigos de momento',
  nothingWhy: 'Os códigos de compras, reservas e cacifos aparecem aqui.',
  comma: ', ',
};
