/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  changed: 'Houve uma alteração',
  details: 'Detalhes',
  dropOff: 'Entrega no ecoponto',
  waitingList: 'Lista de espera',
  because: reason => `Motivo: ${reason}.`,
  newTime: time => `Horário: ${time}.`,
  free: 'Não paga nada, e o que pagou é devolvido.',
  costs: sum => `Custa-lhe ${sum}.`,
  refunded: sum => `Recebe ${sum} de volta.`,
  cashAt: (sum, store) => `${store} tem um reembolso de ${sum} para levantar.`,
  cashFromKeeper: sum => `O responsável devolve-lhe ${sum} em dinheiro.`,
  youPay: sum => `Paga ${sum}.`,
  credit: sum => `O seu crédito é de ${sum}.`,

  theStore: 'A loja',
  orderCancelled: 'A encomenda foi cancelada.',
  unfulfilled: 'Nenhuma loja pôde preparar a encomenda.',
  returned: 'A encomenda não foi entregue.',
  claimDeclined: 'O seu pedido de reembolso foi recusado.',

  cancellations: {
    cancelled_by_keeper: 'A equipa cancelou a reserva.',
    closed: 'A reserva foi cancelada, porque esse horário foi encerrado.',
    unavailable: 'A reserva foi cancelada, porque o artigo não foi devolvido a tempo.',
    worker_absent: 'A visita foi cancelada, porque ninguém chegou a tempo.',
  },
  refused: 'O seu pedido não foi aprovado.',
  refusals: {
    unsuitable: 'O uso não é adequado.',
    needed_otherwise: 'Esse horário é necessário para outro fim.',
    not_for_this_resident: 'Destina-se a outros moradores.',
    other: 'O responsável pode explicar o motivo.',
    not_decided_in_time: 'O responsável não respondeu a tempo.',
  },
  moved: 'A equipa alterou o horário. Antes do início, pode cancelar sem custos.',
  moveRefused: 'O novo horário não foi aprovado. Mantém o horário e o preço anteriores.',
  dueLater: time => `O espaço está fechado na data prevista. Devolva até ${time}, sem custo adicional.`,
  bookingCorrected: what => `A equipa atualizou a reserva: ${what}.`,
  delayed: 'O artigo ainda não foi devolvido. Se não o receber, não paga nada.',
  workerDelayed: 'O profissional atrasou-se noutra visita. Se ninguém vier, não paga nada.',
  availableAgain: 'O atraso terminou, e a reserva mantém-se.',
  noShow: 'A reserva foi registada como falta. Se for engano, a equipa pode corrigir.',
  depositKept: sum => `O responsável reteve ${sum} da sua caução.`,
  waitingEnded: time => `${time} já não pode ser reservado, e a espera terminou. Não paga nada.`,

  rebooked: 'O apoio ao cliente marcou outra recolha.',
  pickupChanged: 'O apoio ao cliente alterou a recolha.',
  pickupCancelled: 'O apoio ao cliente cancelou a recolha.',
  pickupCorrected: 'A equipa corrigiu o que foi recolhido.',
  creditAdjusted: 'O apoio ao cliente ajustou o seu crédito.',
  partly: 'A equipa levou apenas alguns objetos.',
  missed: 'A equipa falhou o horário e volta sem custo adicional.',
  pickupRefunds: {
    goodwill: 'Cortesia',
    late: 'A equipa atrasou-se',
    damage: 'Houve danos',
    overcharged: 'Foi cobrado a mais',
    not_at_fault: 'A culpa não foi sua',
  },
  weightCorrected: 'A equipa corrigiu o peso.',
  weightChecked: 'A equipa verificou e aceitou a entrega.',
  weightRefused: 'A equipa verificou a entrega e não a aceitou. Não dá crédito.',
};
