/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  search: 'Pesquisar',
  searchExamples: 'Leite, berbequim, sapateiro…',
  services: 'Serviços',
  borrow: { name: 'Reservar', what: 'Ferramentas, salas' },
  buy: { name: 'Comprar', what: 'Mercearia' },
  away: { name: 'Reciclar', what: 'Recolhas, ecopontos', pickupsOnly: 'Recolha em casa' },
  visits: { name: 'Serviços', what: 'Em casa, perto de si', nearbyOnly: 'Perto de si' },
  orderAgain: 'Repetir encomenda',
  addAll: 'Repetir tudo',
  seeAll: 'Ver tudo',
  nearby: 'Perto de si',
  nearbyWhy: 'Reparações, cabeleireiros, farmácias e mais.',

  underWay: 'Em curso',
  requested: 'A aguardar aprovação',
  returnBy: time => `Emprestado · devolver até ${time}`,
  inUseUntil: time => `Em uso até ${time}`,
  overdue: 'Em atraso',
  unconfirmed: 'Por confirmar',
  minutesLeft: minutes => `${minutes} min`,
  confirm: 'Confirmar',
  giveBack: 'Devolver',
  pay: 'Pagar',
  showCode: 'Ver código',
  allOrders: 'Todas as encomendas e reservas',
  nothingUnderWay: 'Sem encomendas nem reservas em curso',
  missed: 'Não realizada',
  pickupOf: things => `Recolha: ${things}`,
  series: 'Série',
  datesLeft: count => `Série, faltam ${count} datas`,
  moreInOrders: count => `Mais ${count} em Encomendas`,
  pickupPoints: 'Os meus pontos de levantamento',
};
