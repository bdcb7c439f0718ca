/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  leave: 'Vou sair',
  takeOver: 'Vou eu',
  leaveFrom: time => `Pode sair a partir de ${time}, e vê então a morada.`,
  onTheWay: (name, time) => `${name || 'Um colega'} saiu às ${time}.`,
  call: 'Ligar',
  arrived: 'Cheguei',
  arrivedWithCash: sum => `Cheguei e recebi ${sum}`,
  absent: 'Ninguém em casa',
  absentFrom: time => `Se ninguém abrir, pode registá-lo a partir de ${time}.`,
  absentMeans:
    'Toque e telefone primeiro. A visita termina. Quem pagou não é reembolsado, salvo se a visita se atrasou ou a equipa a remarcou.',
  surelyAbsent: 'Sim, não está ninguém',
  wasAbsent: 'Registou que não estava ninguém. Se entretanto abriram a porta, registe a chegada.',
  finishFirst: 'Todos os profissionais estão noutra visita. Termine-a primeiro.',
  paid: sum => `Pago: ${sum}`,
  finished: 'Visita terminada',
  more: 'Detalhes',
  add: 'Adicionar serviço ao domicílio',
  why: 'Limpezas, reparações ou ajuda no banho, em casa do residente',
  minutes: 'Duração mínima (minutos)',
  perVisit: 'Por visita',
  free: 'Deixe os dois preços vazios se for gratuito',
  workers: 'Profissionais em simultâneo',
  workersWhy: 'Cada número é um profissional. Conte cada pessoa num só serviço',
  workerCount: count => `${count} ${count === 1 ? 'profissional' : 'profissionais'}`,
  addWorker: 'Adicionar profissional',
  noWorkers: 'Os residentes só podem reservar quando houver um profissional.',
  busy: 'Numa visita',
  remove: 'Remover este profissional?',
  removeMeans:
    'Há visitas marcadas que precisam dele. Quem ficar sem profissional é avisado e pode cancelar sem custos.',
  removeNow: 'Remover',
  radius: 'Raio do serviço (km)',
  travel: 'Deslocação após a visita (minutos)',
  waits: 'Cancelar se ninguém chegar após (minutos)',
  moreRules: 'Deslocação e cancelamento',
  perResident: 'Profissionais por residente de cada vez (opcional)',
};
