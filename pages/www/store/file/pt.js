/// European Portuguese texts. The keys match those of zh.js.
import { many } from '../../shared/texts/pt.js';

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  readWhole: count => many(count, 'artigo atualizado', 'artigos atualizados'),
  wouldChange: (count, added) =>
    `${many(count, 'artigo', 'artigos')} a atualizar${added ? `, incluindo ${many(added, 'novo', 'novos')}` : ''}`,
  readAs: (written, price) => `O preço ${written} do ficheiro é lido como ${price}`,
  inMajor: currency => `Estão em ${currency === 'CNY' ? 'yuans' : currency}`,
  inMinor: currency => `Estão em ${currency === 'CNY' ? 'fen' : 'cêntimos'}`,
  pricesMove: count => `${many(count, 'preço varia', 'preços variam')} mais de 50 %. Verifique`,
  notInFile: count =>
    many(
      count,
      'artigo à venda não consta do ficheiro e fica igual',
      'artigos à venda não constam do ficheiro e ficam iguais',
    ),
  linesWrong: count => many(count, 'linha tem erros e será ignorada', 'linhas têm erros e serão ignoradas'),
  noDeposits: column => `A coluna «${column}» é ignorada: o Yike não cobra depósitos de embalagens.`,
  units: 'Como as unidades são lidas',
  rows: count => many(count, 'linha', 'linhas'),
  byPiece: 'À unidade',
  byPieceOf: size => `À unidade, tamanho «${size}»`,
  byWeight: 'A peso',
  byWeightPer: unit => `A peso, por ${unit}`,
  newCategories: 'Categorias novas',
  whichRestricted: 'Indique para cada uma se tem limite de idade ou exige licença. A pergunta só é feita uma vez.',
  answerFirst: count => `${many(count, 'categoria precisa', 'categorias precisam')} de resposta antes de importar.`,
  offSale: 'não',
  someHeld: (count, held) => `${many(count, 'artigo', 'artigos')} a atualizar e ${many(held, 'retido', 'retidos')}`,
  mostFail: (count, all, reason) => `${count} de ${all} linhas têm o mesmo erro. ${reason}`,
  checkColumn: column => `Corrija a coluna «${column}» ou altere o seu significado em «Colunas e formato».`,
  pleaseCheck: 'Verifique estes artigos',
  doubts: {
    price_zero: 'O preço é 0. Os artigos marcados não são importados; desmarque os que são grátis.',
    status_unknown: 'O estado é desconhecido. Os artigos marcados não são importados; desmarque os que estão à venda.',
    alcohol: 'Parecem bebidas alcoólicas. Os artigos marcados seguem as regras de idade e de licença.',
    tobacco: 'Parecem tabaco. Os artigos marcados seguem as regras de idade e de licença.',
    medicine: 'Parecem medicamentos. Os artigos marcados seguem as regras de licença.',
  },
  moreDoubts: count => `Mostrar mais ${count}`,
  unlistedDoubts: count => `Mais ${many(count, 'linha conta como marcada', 'linhas contam como marcadas')}.`,
  toMend: 'Transferir as linhas com erros, para corrigir e reenviar',
  countedThen: time => `Contagem de stock: ${time}`,
  takeThem: count => `Importar ${many(count, 'artigo', 'artigos')}`,
  problems: {
    price_unit_unclear: 'Em que unidade estão os preços?',
    currency_not_supported: 'O cabeçalho dos preços indica uma moeda diferente da usada na cidade.',
  },
};
