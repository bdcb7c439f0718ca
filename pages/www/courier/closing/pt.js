/// Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  handedOver: 'Entrega registada',
  onTime: time => `${time}, a horas`,
  yourPay: 'O seu ganho nesta encomenda',
  payOnceConfirmed: 'O seu ganho, depois de confirmado',
  deliveries: count => `${count} ${count === 1 ? 'entrega' : 'entregas'}`,
  cashToHandIn: 'Dinheiro a entregar',
  fromThisOrder: sum => `${sum} desta encomenda`,
  saved: 'Guardado neste telemóvel',
  beingSent: 'Está a ser enviado. Mantenha esta página aberta.',
  sentLater: 'Será enviado quando houver rede. Mantenha esta página aberta.',
  nextStop: 'Próxima paragem',
  done: 'Concluir',
};
