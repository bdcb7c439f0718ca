/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  inviteByLink: 'Convidar por link',
  invitation: 'Convite',
  link: 'Link',
  linkMeans:
    'Envie esta ligação a uma só pessoa. Funciona uma vez e só é mostrada agora. Substitui as ligações por usar para a mesma função.',
  validUntil: time => `Válido até ${time}.`,
  done: 'Concluir',
  openInvitations: 'Convites pendentes',
  invited: role => `Convite: ${role}`,
  revoke: 'Revogar',
  revoked: 'O link deixou de funcionar',
  addPerson: 'Adicionar pessoa',
  staffElsewhere: 'Para um estafeta ou o pessoal de uma loja, instalação ou equipa, abra o respetivo registo.',
  way: 'Como',
  next: 'Continuar',
};
