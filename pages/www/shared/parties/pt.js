/// European Portuguese texts. The keys match those of zh.js.
import { many } from '../texts/pt.js';

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  changes: (added, changed, unchanged) => `Novos: ${added}. Alterados: ${changed}. Sem alteração: ${unchanged}.`,
  imported: 'Importado',
  creating: (done, count) => `A criar convites: ${done} de ${count}`,
  download: count => `Descarregar ${many(count, 'convite', 'convites')}`,
  linksMean: day =>
    `Cada ligação funciona uma vez, até ${day}. Quem a tiver pode entrar, por isso envie cada uma só ao seu destinatário.`,
  inviteKnown: count => `Criar também ligações para os ${count} já registados, anulando as anteriores`,
  haveLogin: count => `Não foi criada ligação para os ${count} que já têm acesso.`,
  tryAgain: 'Criar os convites em falta',
  link: 'Convite',
  validUntil: 'Válido até',
};
