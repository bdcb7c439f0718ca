/// Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  results: 'Resultados',
  searching: 'A pesquisar',
  nothingFound: 'Sem resultados',
  numberedOrders: 'Encomendas · cada loja começa no #1 todos os dias',
  allOrders: 'Ver todas as encomendas encontradas',
  points: 'Pontos de reciclagem',
  organisations: 'Cadeias, frotas e plataformas',
  hint: 'Escreva um telefone ou email completo para ver as encomendas de um comprador. A consulta por telefone fica registada.',
};
