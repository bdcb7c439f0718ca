/// Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Corrigir a entrega',
  reason: 'Motivo',
  done: 'Entrega atualizada',
  confirm: 'Confirmar',
  undo: {
    at_pickup: 'Anular a chegada à loja',
    picked_up: 'Anular a recolha',
    at_dropoff: 'Anular a chegada à porta',
    returning: 'Entregar afinal',
  },
  undoMeans: 'A aplicação de quem entrega recua um passo. O histórico guarda os dois registos.',
  otherCourier: 'Procurar outro estafeta',
  otherCourierMeans: 'A entrega é retirada a quem a tem e proposta aos estafetas.',
  storeDelivers: 'Deixar a loja entregar',
  storeDeliversMeans: 'Fale primeiro com a loja. Ela vê a morada e recebe a tarifa de entrega.',
  handOver: 'Registar a entrega',
  handOverMeans: 'Para quando o telemóvel de quem entrega falha. Peça o código ao destinatário.',
  paidBy: 'Pago',
  ageChecked: 'A idade do destinatário foi verificada',
  methods: { cash: 'Em dinheiro', card_at_door: 'Com cartão' },
  sendAgain: 'Enviar de novo',
  sendAgainMeans:
    'Só quando o saco estiver na loja. Se a culpa não foi da transportadora nem da loja, a cidade paga a primeira viagem.',
  back: 'Confirmar a devolução',
  backMeans: 'O saco voltou à loja, e a encomenda termina.',
  wasPaid: { cash: 'Foi pago em dinheiro', card_at_door: 'Foi pago com cartão' },
  paymentMeans: amount => `${amount} passa entre o dinheiro da transportadora e os terminais de cartão.`,
};
