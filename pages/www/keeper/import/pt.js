/// European Portuguese texts. The keys match those of zh.js.
import { many } from '../../shared/texts/pt.js';

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  importList: 'Importar uma lista',
  questions: {
    dateOrder: 'Que datas são estas?',
    branch: 'Que local é este espaço?',
    otherStatus: 'O que significam estes estados?',
    pricePer: 'Que preço é este?',
    descriptions: 'Mostrar as descrições aos residentes? Podem ter notas internas.',
  },
  answers: {
    'dateOrder day': 'O dia vem primeiro',
    'dateOrder month': 'O mês vem primeiro',
    'branch *': 'Importar todas as linhas',
    'otherStatus good': 'Podem ser emprestadas',
    'otherStatus damaged': 'Importar como danificadas',
    'otherStatus skip': 'Não importar',
    'pricePer none': 'Não é uma taxa: não importar',
    'pricePer booking': 'Taxa por reserva',
    'pricePer day': 'Taxa por dia',
    'pricePer hour': 'Taxa por hora',
    'pricePer deposit': 'Caução',
    'descriptions skip': 'Não importar',
    'descriptions publish': 'Mostrar',
  },
  changes: (added, changed, unchanged) => `Novos: ${added}, alterados: ${changed}, iguais: ${unchanged}`,
  newUnits: count => `${many(count, 'unidade nova', 'unidades novas')}`,
  importTools: count => `Importar ${many(count, 'ferramenta', 'ferramentas')}`,
  importRooms: count => `Importar ${many(count, 'sala', 'salas')}`,
  importBorrowers: count => `Importar ${count} ${count === 1 ? 'utente' : 'utentes'}`,
  importLoans: count => `Importar ${count} ${count === 1 ? 'empréstimo' : 'empréstimos'}`,
  borrowerColumns:
    'A lista precisa de uma coluna com os nomes. O número de utente, o telefone e os grupos são opcionais.',
  loanColumns:
    'A lista precisa de colunas com a etiqueta do artigo e o nome ou número do utente. As datas são opcionais.',
  toolColumns:
    'A lista precisa de uma coluna com os nomes das ferramentas. Etiquetas, quantidades e categorias são opcionais.',
  roomColumns: 'A lista precisa de uma coluna com os nomes das salas. Lotação, preço e «Parte de» são opcionais.',
};
