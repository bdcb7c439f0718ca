/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  trouble: 'Incidentes e entregas atrasadas',
  noTrouble: 'Sem incidentes nem entregas atrasadas.',
  courier: 'Estafeta',
  late: minutes => `${minutes} min de atraso`,
  promisedFor: time => `Prevista para ${time}`,
  incidents: {
    courier_silent: 'Estafeta sem sinal',
    overdue: 'Em atraso',
    not_seen_at_door: 'Estafeta não localizado à porta',
  },
  states: {
    assigned: 'A caminho da loja',
    at_pickup: 'Na loja',
    picked_up: 'A entregar',
    at_dropoff: 'À porta',
    returning: 'A devolver à loja',
  },
  call: 'Ligar',
  callName: name => `Ligar a ${name}`,
  takeOff: 'Retirar ao estafeta',
  takeOffName: name => `Retirar esta entrega a ${name}?`,
  takeOffMeans: 'É proposta a outros estafetas.',
  takenOff: 'A entrega está a ser proposta a outros estafetas',
  reason: 'Motivo',
  reasons: {
    other: 'Outro',
    vehicle_broken: 'Veículo avariado',
    store_takes_too_long: 'A loja demora muito',
    accident: 'Acidente',
    unwell: 'Indisposição',
  },
  onShift: 'Em turno',
  all: 'Todos',
  busy: 'Com entregas',
  free: 'Livres',
  find: 'Nome ou telefone',
  nobodyOnShift: 'Ninguém está em turno',
  since: 'Desde',
  lastSeen: 'Última posição',
  ago: minutes => (minutes ? `Há ${minutes} min` : 'Agora mesmo'),
  noPosition: 'Sem posição recente',
  deliveries: 'Entregas',
  endShift: 'Terminar turno',
  endShiftOf: name => `Terminar o turno de ${name}?`,
  endShiftMeans: 'Não recebe propostas até iniciar outro turno.',
  shiftEnded: 'O turno terminou',
};
