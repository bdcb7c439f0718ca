/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  kinds: {
    pickup_cancelled: 'Recolha cancelada',
    pickup_moved: 'Recolha mudada para outra hora',
    pickup_changed: 'Recolha alterada',
    stop_finished: 'Paragem registada em seu nome',
    stop_corrected: 'O seu registo foi corrigido',
    shift_started: 'O seu turno foi iniciado',
    shift_ended: 'O seu turno foi terminado',
    shift_suspended: 'A sua viatura foi retirada de serviço',
    shift_resumed: 'O seu turno foi retomado',
    unloaded: 'A sua descarga foi registada',
    load_given: 'A sua carga passou para outra viatura',
    load_received: 'Recebeu a carga de outra viatura',
    plant_changed: 'Passa a descarregar noutra central',
    refunded: 'Um morador foi reembolsado',
    adjusted: 'A sua conta foi ajustada',
  },
  refundReasons: {
    goodwill: 'Cortesia',
    late: 'A equipa atrasou-se',
    damage: 'Danos',
    overcharged: 'Cobrança a mais',
    not_at_fault: 'O morador não teve culpa',
  },
  title: 'Alterações ao seu trabalho',
  byOperator: 'Por um operador',
  byResident: 'Pelo morador',
  reason: text => `Motivo: ${text}`,
  collectNothing: 'Não recolha nem cobre nada agora.',
  checkAgain: 'Reveja a morada, os artigos e o pagamento.',
  stopsPassedOn: 'As suas paragens passam para outras equipas.',
  cash: sum => `Dinheiro a entregar por esta paragem: ${sum}`,
  youPay: sum => `A sua equipa paga ${sum}.`,
  youGet: sum => `A sua equipa recebe ${sum}.`,
  removed: 'Paragem retirada da sua rota',
  removedWhy: 'As rotas foram replaneadas, ou o serviço terminou.',
};
