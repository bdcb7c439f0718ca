/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;
/** @type {typeof import('./zh.js').default} */
export default {
  question: 'Também regista as encomendas do Yike na sua caixa?',
  yes: 'Sim, todas',
  no: 'Não',
  yesMeans:
    'O stock do ficheiro da caixa substitui o stock aqui. Registe as encomendas e devoluções antes de o exportar.',
  noMeans: 'O Yike desconta as suas encomendas e só aplica o que mudou na caixa desde o último ficheiro.',
  soldThroughYike: 'Vendido pelo Yike',
  day: 'Dia',
  dayBefore: 'Dia anterior',
  exportDay: 'Exportar',
  nothingSold: 'Nenhum artigo saiu da loja neste dia',
  soldMeans: 'Os artigos aparecem depois de saírem da loja. Os valores não descontam cupões nem reembolsos.',
  columns: {
    sku: 'Referência',
    barcode: 'Código de barras',
    name: 'Artigo',
    unit: 'Unidade',
    net: 'A registar',
    sold: 'Vendido',
    soldAtCounter: 'Ao balcão',
    returned: 'Devolvido',
    missing: 'Em falta',
    total: 'Valor',
  },
  recentChanges: 'Movimentos de stock recentes',
  noChanges: 'O stock ainda não mudou.',
  reasons: {
    sold: 'Vendido pelo Yike',
    returned: 'Devolvido',
    missing: 'Dado como em falta',
    counted: 'Contagem',
    till_figure: 'Atualizado pela caixa',
    sold_at_till: 'Vendido na caixa',
    received: 'Recebido',
    damaged: 'Danificado',
    corrected: 'Corrigido',
  },
  differences: (changed, added) => `Artigos alterados: ${changed}. Artigos novos: ${added}.`,
  nothingChanges: 'Nenhum artigo do ficheiro mudou.',
  stockOf: amount => `${amount} em stock`,
  otherDetails: 'Mudam outros dados',
  showMore: count => `Mostrar mais ${count}`,
  olderFile:
    'Este ficheiro é anterior à última atualização. O stock mais recente mantém-se, mas voltam os preços antigos.',
  isRecount: 'Este ficheiro é uma contagem da prateleira',
  recountMeans: 'Assinale após um inventário, ou se o ficheiro não vier da caixa. Os seus números substituem o stock.',
  dropAbsent: count =>
    `Retirar de venda ${count === 1 ? '1 artigo que não está' : `${count} artigos que não estão`} no ficheiro`,
  confirmUpdate: 'Confirmar a atualização',
};
