/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  store: count => `Lojas que não recebem alertas: ${count}`,
  facility: count => `Espaços que não recebem alertas: ${count}`,
  means:
    'Nada lhes chega com as páginas fechadas. Peça-lhes que toquem em “Configurar alertas” na primeira página e enviem um alerta de teste.',
  more: count => `Não listados: ${count}`,
};
