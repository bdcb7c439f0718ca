/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  search: 'Pesquisar',
  searchExamples: 'Leite, berbequim, sapateiro…',
  services: 'Serviços',
  borrow: { name: 'Reservar', what: 'Ferramentas, salas' },
  buy: { name: 'Comprar', what: 'Mercearia' },
  help: { name: 'Ajuda', what: 'Apoio, serviços' },
  away: { name: 'Reciclar', what: 'Recolhas, ecopontos', pickupsOnly: 'Recolha em casa' },
  orderAgain: 'Repetir encomenda',
  addAll: 'Repetir tudo',
  seeAll: 'Ver tudo',
  nearby: 'Perto de si',
  nearbyWhy: 'Reparações, cabeleireiros, farmácias e mais.',

  underWay: 'Em curso',
  booked: 'Reservado',
  requested: 'A aguardar aprovação',
  returnBy: time => `Emprestado · devolver até ${time}`,
  inUseUntil: time => `Em uso até ${time}`,
  overdue: 'Em atraso',
  unconfirmed: 'Por confirmar',
  missed: 'Não realizada',
  pickupOf: things => `Recolha: ${things}`,
};
