/// European Portuguese texts. The keys match those of zh.js.
export const many = (/** @type {number} */ count, /** @type {string} */ one, /** @type {string} */ more) =>
  `${count} ${count === 1 ? one : more}`;

export const isComplete = true;

/** @type {typeof import('../texts/zh.js').default} */
export default {
  language: 'pt-PT',
  comma: ', ',
  yike: 'Yike',
  back: 'Voltar',
  undo: 'Anular',
  save: 'Guardar',
  saved: 'Guardado',
  leaveIt: 'Cancelar',
  again: 'Tentar de novo',
  nearer: 'Aproximar',
  farther: 'Afastar',
  loading: 'A abrir',
  pages: 'Páginas',
  logIn: 'Entrar',
  logOut: 'Sair',
  loggedOut: 'Sem sessão iniciada',
  copy: 'Copiar',
  copied: 'Copiado',
  copyByHand: 'Selecione e copie à mão',
  notForThisLogin: 'A sua conta não tem acesso a esta página',
  lineLost: 'Sem ligação, a tentar de novo. O que fizer é enviado depois.',

  largeType: 'Letra grande',
  api: 'API',

  deliverBy: time => `Entregar até às ${time}`,
  seconds: 's',
  minutes: 'min',
  minutesLate: 'min de atraso',
  accept: 'Aceitar',
  sending: 'A enviar',
  decline: 'Recusar',
  whyNot: 'Motivo da recusa',
  units: count => `${count} un.`,
  pieces: count => many(count, 'artigo', 'artigos'),
  seen: 'OK',

  price: 'Preço',
  name: 'Nome',
  inField: (label, error) => `${label}: ${error}`,
  notAPhone: example => `Telefone inválido. Exemplo: ${example}`,
  notAnAmount: example => `Indique um valor como ${example}`,
  atLeast: sum => `No mínimo ${sum}`,
  atMost: sum => `No máximo ${sum}`,

  days: ['Seg', 'Ter', 'Qua', 'Qui', 'Sex', 'Sáb', 'Dom'],
  today: 'Hoje',

  thisDevice: 'Este dispositivo',
  textSize: 'Letra',
  usualSize: 'Normal',
  largeSize: 'Grande',
  largestSize: 'Máxima',
  colours: 'Tema',
  asDevice: 'Automático',
  bright: 'Claro',
  dark: 'Escuro',

  codes: {
    bag: 'Código de recolha',
    return: 'Código de devolução',
    delivery: 'Código de entrega',
    collection: 'Código de levantamento',
    locker: 'Código do cacifo',
    dropOff: 'Código de depósito',
    door: 'Código da porta',
    backup: 'Código alternativo',
    booking: 'Código da reserva',
    medicine: 'Código do medicamento',
    bin: 'Código do contentor',
    verification: 'Código de verificação',
  },
  scan: 'Ler código',
  noCode: 'Sem código na foto. Aproxime-se.',
  navigate: 'Navegar',
  chooseMap: 'Escolher app de mapas',
  maps: { amap: 'Amap', baidu: 'Baidu Maps', apple: 'Apple Maps', google: 'Google Maps', phone: 'Mapa predefinido' },

  forTime: minutes => (minutes === 0 ? 'Até eu alterar' : minutes === 60 ? '1 h' : `${minutes} min`),

  problems: {
    internal_error: 'Ocorreu um erro. Tente de novo.',
    keep_too_large: 'O valor excede a caução.',
    no_access_code: 'De momento não há código da porta.',
    photo_broken: 'A foto chegou incompleta. Envie de novo.',
    resource_retired: 'Já não está disponível.',
    substitute_too_expensive: 'Custa mais do que o original',
    unavailable: 'Sem ligação. Tente de novo.',
    validation_failed: 'Há dados inválidos.',
  },
};
