/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  means: 'Um aviso aparece no topo das aplicações dos destinatários. Os avisos para residentes são públicos.',
  create: 'Novo aviso',
  edit: 'Editar',
  editTitle: 'Editar o aviso',
  editMeans: 'As aplicações voltam a mostrar o aviso alterado. Quem já o recebeu por mensagem não recebe outra.',
  none: 'Ainda não há avisos',
  titleIn: language => `Título (${language})`,
  textIn: language => `Texto (${language})`,
  fallback: 'Um idioma deixado vazio mostra o primeiro',
  audiences: {
    resident: 'Residentes',
    store: 'Lojas',
    courier: 'Estafetas',
    keeper: 'Responsáveis de espaços',
    crew: 'Equipas de recolha',
  },
  showTo: audience => `Mostrar a: ${audience}`,
  channels: { push: 'notificação', wechat: 'WeChat', email: 'email' },
  sendBy: channel => `Enviar também por ${channel}`,
  sendMeans: 'Cada pessoa recebe uma mensagem, pelo primeiro destes meios que funcionar. Não é possível anulá-la',
  startDay: 'Primeiro dia',
  startTime: 'A partir das',
  endDay: 'Último dia',
  endTime: 'Até às',
  publish: 'Publicar',
  published: 'Publicado',
  end: 'Terminar agora',
  endMeans: 'O aviso desaparece das aplicações e não são enviadas mais mensagens.',
  states: { scheduled: 'Agendado', shown: 'Visível', ended: 'Terminado' },
  sent: count => `Mensagens enviadas: ${count}`,
  sending: 'envio em curso',
  failed: count => `não entregues: ${count}`,
  needsText: 'Escreva um título e um texto em pelo menos um idioma.',
  incomplete: language => `Preencha o título e o texto, ou deixe ambos vazios (${language}).`,
  needsAudience: 'Escolha quem o deve ver.',
  emergency: 'Comunica uma interrupção do serviço ou uma catástrofe',
  weChatRule:
    'O WeChat só permite avisos de interrupções e catástrofes. Um evento ou promoção pode levar ao bloqueio da conta',
  needsEmergency:
    'Só uma interrupção ou catástrofe pode seguir por WeChat. Desmarque o WeChat ou confirme que é o caso.',
  emailLimit: count =>
    `No máximo ${count} em 24 horas, para deixar margem aos códigos de acesso. Os restantes aguardam`,
};
