/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  groupBuy: 'Compra em grupo',
  tomorrow: 'amanhã',
  until: time => `Fecha ${time}`,
  pickUpAt: place => `Levantar em ${place}`,
  join: 'Aderir',
  missing: count => (count === 1 ? 'Falta 1 encomenda' : `Faltam ${count} encomendas`),
  enough: left => `Mínimo atingido, ${left} ${left === 1 ? 'lugar livre' : 'lugares livres'}`,
  count: (orders, fewest) => (orders > fewest ? `${orders} encomendas` : `${orders} de ${fewest}`),
  members: 'Só para membros de um programa',
  headStart: time => `Só membros prioritários até ${time}`,
  refund: 'Reembolso total se não avançar',
  states: {
    full: 'Sem lugares',
    open: 'Aceita encomendas',
    closing: 'Fechada',
    going_ahead: 'Confirmada',
    round_too_small: 'Cancelada: poucas encomendas',
    round_cancelled: 'Cancelada pela loja',
  },
  share: 'Partilhar com os vizinhos',
  canteen: 'Cantina',
  seeMenu: 'Ver a ementa',
};
