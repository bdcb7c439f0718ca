/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  sales: 'Vendas',
  orders: 'Encomendas anteriores',
  underWay: 'Prontas, ainda por entregar',
  underWayMeans: 'Contam como vendas quando o cliente as receber.',
  returned: 'Encomendas devolvidas',
  returnedMeans: 'Verifique os artigos. O cliente não paga os que puder voltar a vender.',
  checkGoods: 'Verificar artigos',
  whichResaleable: 'O que pode voltar a vender?',
  resaleMeans:
    'Os artigos assinalados são reembolsados ao cliente e descontados das suas vendas. O stock não muda. Só pode responder uma vez.',
  confirm: 'Confirmar',
};
