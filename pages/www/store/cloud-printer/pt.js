/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Impressora na nuvem',
  about: 'Imprime e anuncia encomendas, mesmo com esta página fechada',
  connect: 'Ligar uma impressora',
  whereToLook: 'Use uma impressora Yilianyun (易联云). O número e a chave estão na etiqueta.',
  machineCode: 'Número da impressora',
  key: 'Chave da impressora',
  keyHint: 'Só é necessária para outra impressora',
  paper: 'Largura do papel',
  language: 'Idioma dos talões',
  badNumber: 'O número da impressora só tem letras e algarismos.',
  keyNeeded: 'Indique a chave da nova impressora.',
  change: 'Alterar impressora',
  remove: 'Remover impressora',
  removeMeans: 'As encomendas deixam de ser impressas nela e os talões em espera são anulados.',
  test: 'Testar a impressora',
  lastPrinted: time => `Última impressão: ${time}`,
  neverPrinted: 'Ainda não imprimiu',
  testPage: {
    waiting: 'A imprimir a página de teste…',
    late: 'A página de teste ainda não saiu',
    printed: 'A página de teste foi impressa',
    dropped: 'A página de teste não foi impressa',
  },
  problems: {
    offline: 'a impressora está desligada',
    out_of_paper: 'sem papel',
    refused: 'o serviço de impressão recusou',
    unknown: 'causa desconhecida',
  },
  notPrinted: (numbers, reason) => `O talão ${numbers} não foi impresso: ${reason}`,
  lastNotPrinted: reason => `O último talão não foi impresso: ${reason}`,
  sent: 'Enviado para a impressora na nuvem',
  replacesBrowser: 'A impressora na nuvem imprime as encomendas aceites, pelo que este dispositivo não o faz.',
};
