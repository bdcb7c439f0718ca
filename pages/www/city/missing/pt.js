/// European Portuguese texts. The keys match those of zh.js.
import { many } from '../../shared/texts/pt.js';

export const isComplete = true;

const { format: grouped } = new Intl.NumberFormat('pt-PT');
const people = (/** @type {number} */ count) => (count === 1 ? '1 pessoa' : `${grouped(count)} pessoas`);
const failures = (/** @type {number} */ count) =>
  count === 1 ? '1 pedido falhado' : `${grouped(count)} pedidos falhados`;

/** @type {typeof import('./zh.js').default} */
export default {
  whatToSee: 'Vista',
  theMap: 'O mapa',
  close: 'Fechar',
  reach: (kind, minutes) => `da população tem, até ${minutes} min a pé: ${kind.toLowerCase()}`,
  unknownPeople: count =>
    `Sem dados para ${people(count)}, no limite do mapa ou longe das ruas. O cálculo exclui estes casos.`,
  minutes: 'Minutos a pé',
  asRules: 'Regras',
  whichKind: 'Tipo',
  allKinds: count => `Ver os ${count} tipos`,
  fewerKinds: 'Só o que mais falta',
  days: 'Dias de encomendas',
  elderPace: 'Ao ritmo de um idoso',
  asTable: 'Tabela',
  asMap: 'Mapa',
  estimated: 'Sem dados das ruas: cálculo em linha reta.',
  streetsOf: day => `Ruas de ${day}.`,
  peopleOf: day => `População de ${day}.`,
  peopleUnknown: 'Ainda sem dados da população',
  sayWhere: 'Importar',

  mapOf: 'Minutos a pé até ao mais próximo; a tabela mostra o mesmo',
  upTo: minutes => `≤ ${minutes} min`,
  farther: 'Mais longe',
  notKnown: 'Sem dados',
  isThere: 'Existente',
  foundNone: 'Pedidos falhados',
  foundNoneAround: 'Pedidos falhados, a cerca de 1 km',
  casesHere: count => `${failures(count)} aqui`,
  casesAround: count => `${failures(count)} até cerca de 1 km`,

  people: count => people(count),
  nobodyLives: 'Ninguém mora aqui',
  nobodyKnows: 'Distância desconhecida',
  noneNear: 'Fora de alcance',
  walk: minutes => `${minutes} min a pé`,
  nearest: name => `Mais próximo: ${name}`,
  alsoMissing: (kinds, more) => `Também em falta: ${kinds.join(', ')}${more > 0 ? ` e mais ${more}` : ''}`,
  isIdle: 'Há um espaço vago',
  idleSpace: 'Espaço vago',
  spaceName: 'O que é e onde fica',
  squareMetres: 'Metros quadrados',
  spaceIsKnown: 'Registado. Entra na próxima pesquisa.',
  asNeed: 'Registar necessidade',
  orders: count => failures(count),
  worst: kind => `${kind}: onde há mais pessoas sem acesso`,
  nobodyFar: kind => `${kind}: todos têm acesso`,

  failed: (count, days) => `${count ? failures(count) : 'Sem pedidos falhados'} em ${days} dias`,
  remedies: {
    open_outlet: { what: 'Nenhum perto', helps: 'Abrir um' },
    longer_hours: { what: 'Fechado', helps: 'Alargar horário' },
    more_stock: { what: 'Esgotado', helps: 'Mais stock' },
    more_hands: { what: 'Sobrecarregado', helps: 'Mais pessoal' },
    more_rooms: { what: 'Já reservado', helps: 'Mais salas partilhadas' },
  },
  hidden: count =>
    `${count === 1 ? '1 está disperso' : `${grouped(count)} estão dispersos`}, com menos de 5 por célula. Para proteger a identidade, só se indica a quadrícula de cerca de 1 km.`,
  byWeek: 'Por motivo e semana',

  next: kind => `${kind}: onde abrir a seguir`,
  howMany: 'Quantos',
  find: 'Procurar locais',
  looking: 'A procurar',
  countProjects: 'Contar os projetos como já abertos',
  curve: shares =>
    `Cobertura: ${shares.map((share, at) => (at ? `${share} com mais ${at}` : `${share} agora`)).join(', ')}`,
  startsFrom: (start, today) =>
    `O estudo parte de ${grouped(start)} %, e não dos atuais ${grouped(today)} %: inclui projetos previstos, ou os dados mudaram entretanto.`,
  goal: percent => `Meta ${grouped(percent)} %`,
  oneMore: 'Mais 1',
  moreReach: (count, more) =>
    `Mais ${many(count, 'estabelecimento serve', 'estabelecimentos servem')} mais ${people(more)}`,
  aim: 'Objetivo',
  aims: { reach: 'Servir mais pessoas', walk: 'Encurtar os percursos' },
  nearer: count => `mais perto para ${people(count)}`,
  walkLess: (count, before, after) =>
    `Mais ${many(count, 'estabelecimento reduz', 'estabelecimentos reduzem')} o percurso médio de ${grouped(before)} para ${grouped(after)} min`,
  without: 'Onde continua a faltar',
  more: count => `+${grouped(count)}`,
  foundNoneNear: count => `${failures(count)} por perto`,
  begin: 'Iniciar',
  isProject: 'Iniciado',
  projectTitle: (kind, place) => `${kind}, ${place}`,
  noneHelps: spaces =>
    `${many(spaces, 'espaço vago analisado', 'espaços vagos analisados')}, sem ganho de cobertura. Toque no mapa para adicionar outro.`,
  isBest: 'Não há escolha melhor.',
  belowBest: percent => `No máximo ${grouped(percent)} % abaixo do melhor possível.`,
  stillNone: (count, minutes) => `${people(count)} ${count === 1 ? 'continua' : 'continuam'} a mais de ${minutes} min.`,
  allReach: minutes => `Todos ficam a ${minutes} min ou menos.`,
  for95: count => `${many(count, 'basta', 'bastam')} para 95 % da população.`,
  notFor95: 'Todos estes espaços juntos não cobrem 95 % da população.',
  lookedAt: spaces => many(spaces, 'espaço vago analisado', 'espaços vagos analisados'),
  isEstimated: ', em linha reta',

  kind: 'Tipo',
  part: 'Zona',
  cell: 'Célula',
  square: 'Quadrícula de cerca de 1 km',
  cells: count => many(count, 'célula', 'células'),
  where: 'Onde',
  latitude: 'Latitude',
  longitude: 'Longitude',
  livingThere: 'Pessoas',
  state: 'Estado',
  states: { served: 'Ao alcance', far: 'Longe', unknown: 'Sem dados' },
  overTime: kind => `Cobertura por freguesia: ${kind.toLowerCase()}`,
  reachedOver: (first, from, last, to) => `${grouped(from)} % em ${first}, ${grouped(to)} % em ${last}`,
  since: (change, day) => `${change > 0 ? '+' : '−'}${grouped(Math.abs(change))} p.p. desde ${day}`,
  noDistricts: 'Para ver por freguesia, inclua a coluna «district» no ficheiro da população.',
  registerOf: day => `Cadastro de ${day}.`,
};
