/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  cancelled: order => `${order} foi cancelada`,
  byStore: 'A loja não pode servir a encomenda.',
  reassigned: order => `${order} passa para outro estafeta`,
  goesBack: order => `${order} tem de voltar à loja`,
  isBack: order => `${order} voltou à loja`,
  isLost: order => `${order} terminou`,
  returnConfirmed: 'A devolução já foi confirmada. Não precisa do código.',
  sentAgain: 'O saco volta a sair numa nova entrega.',
  shiftStarted: 'O seu turno foi iniciado',
  shiftEnded: 'O seu turno foi terminado',
  shiftEndsAt: time => `O seu turno termina agora às ${time}`,
  changedElsewhere: 'A alteração foi feita pela frota, por um operador ou noutro dispositivo.',
  payStays: 'Mantém o que já ganhou.',
  notPickedUp: 'Sem pagamento, porque não a tinha levantado.',
  paid: sum => `Ganha ${sum} por esta entrega.`,
  holdsCash: sum => `Tem ${sum} em dinheiro para entregar.`,
  refundIsYours: 'O reembolso foi imputado à entrega.',
};
