/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  festivals: 'Festivais',
  add: 'Novo festival',
  addIt: 'Adicionar festival',
  about:
    'Um festival tem uma página pública com os vales e as lojas. Aparece em Esta semana por perto assim que tiver uma campanha.',
  none: 'Ainda não há festivais',
  dates: 'Datas',
  opens: 'Abre às',
  closes: 'Fecha às',
  place: 'Local',
  addVouchers: 'Adicionar vales',
  page: 'Página pública',
  payer: 'Quem paga',
  city: 'A cidade',
  store: 'A loja',
  newSponsor: 'Novo patrocinador',
  sponsorName: 'Nome do patrocinador',
  allStores: 'Adicionar todas as lojas',
  noStores: 'Adicione pelo menos uma loja.',
  oneStore: 'Uma campanha paga por uma loja só pode ter essa loja.',
  noSms:
    'Esta cidade não envia SMS. Para um morador obter um vale, abra a sua ficha e escolha «Confirmar ao balcão». Uma campanha só para clientes dispensa a confirmação, mas exclui os novos.',
  statement: 'Extrato do patrocinador',
  sponsor: 'Acessos do patrocinador',
};
