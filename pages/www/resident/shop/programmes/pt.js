/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Refeições e apoios',
  none: 'Não é membro de nenhum programa',
  noneWhy: 'A lista de membros é gerida pela entidade responsável.',
  left: (sum, all) => `Restam ${sum} de ${all}`,
  limited: 'Limitado por agregado',
  startsOn: day => `Começa a ${day}`,
  moreOn: day => `Renova a ${day}`,
  subsidyLeft: { day: 'Subsídio disponível hoje', week: 'Subsídio disponível esta semana' },
  goods: { day: 'Ementa de hoje', week: 'Artigos desta semana' },
  afterSubsidy: 'Preços com subsídio',
  beyondSubsidy: 'Esgotado o subsídio, paga o preço total.',
  fullPrice: 'Preço total',
  ways: { delivery: 'Entregar em casa', pickup: 'Vou levantar' },
  noFee: 'Sem taxa',
  withFee: (goods, fee) => `Artigos ${goods} + entrega ${fee}`,
  piecesLeft: count => `O seu agregado ainda tem ${count}`,
  card: 'O seu número de cartão, para o balcão',
  store: 'Loja',
  noGoods: 'Esta loja não tem estes artigos de momento.',
  use: name => `Encomendar com «${name}»`,
  onlyWithout: (name, goods) => `Esta encomenda tem o preço normal. Para usar ${name}, retire ${goods}.`,
  needsProgramme: (goods, name) =>
    `Sem «${name}», nenhuma loja inclui ${goods} nesta encomenda. Assinale «${name}» ou remova o artigo.`,
  lessSubsidy: 'Artigos menos subsídio',
  notOnThisDay: name => `«${name}» não tem subsídio neste dia da semana, por isso aplica-se o preço inteiro.`,
  toMenu: 'Ver a ementa da semana e encomendar',
  notToday: 'Sem subsídio neste dia da semana',
};
