/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  weighHow: (weight, price) =>
    `${weight} encomendados a ${price}. Escreva o peso ou leia a etiqueta. O cliente não paga mais do que encomendou.`,
  whatIsSoldOut: 'O que está esgotado?',
  goesOffSale:
    'Os artigos em falta saem de venda e o seu stock livre passa a 0, até os contar ou receber. Os artigos sem contagem voltam amanhã.',
  declineOrder: 'Recusar a encomenda',
  refundLater: 'Os artigos foram repostos. Reembolse-os mais tarde em Vendas.',
  whatIsSaleable: 'O que pode voltar a ser vendido?',
  restockMeans:
    'Os artigos marcados voltam ao stock e são reembolsados, com qualquer subsídio, se o cliente os pagou. Se a culpa for do estafeta, o transportador paga-lhe os restantes.',
  addToStock: 'Repor no stock',
  missingSince: time => `Em falta desde ${time}. Fora de venda até nova contagem`,
  countIt: 'Contar',
  soldBy: 'Venda',
  byPiece: 'À unidade',
  byWeight: 'A peso',
  pounds: 'Libras na loja',
  kilograms: 'Quilos na loja',
  barcodeNumber: number => `Código de barras ${number}`,
  addBarcode: 'Juntar um código de barras',
  barcodeTaken: 'Outro artigo já tem este código de barras.',
  scaleLabels: 'Etiquetas da balança',
  layouts: 'Formatos, separados por espaços',
  layoutsMean:
    'Um carácter por cada um dos 13 dígitos: dígito fixo, I referência, W gramas, P preço sem vírgula, X ignorado, C dígito de controlo. Exemplos: 2XIIIIIWWWWWC, 23IIIIIPPPPPC.',
  layoutWrong: 'Um formato tem 13 caracteres, começa por um dígito e termina em C. Precisa de I e de W ou P.',
};
