/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  categories: 'Categorias',
  appliesToAll: 'Uma restrição aplica-se a todos os artigos da categoria, também aos que adicionar mais tarde.',
  noCategories: 'Os seus artigos ainda não têm categorias.',
  restriction: 'Restrição',
  restrictionOf: name => `Restrição de ${name}`,
  picture: 'Imagem',
  pictureOf: name => `Imagem de ${name}`,
  choose: 'Escolha…',
  unrestricted: 'Nenhuma',
  ageLimit: 'Verificação da idade, sem licença',
  licence: 'licença',
  noLicence: 'sem licença',
  ageCheck: 'verificação da idade',
  and: ' e ',
  kindWith: (kind, conditions) => `${kind}: ${conditions}`,
  setByCity: restriction => `Definido pelo operador. ${restriction}`,
  inShop: 'Na loja online',
  inShopOf: name => `${name} na loja online`,
  ownCategory: 'Como categoria própria',
  hidden: 'Oculta: só se vende ao balcão',
  mergeInto: name => `Juntar a ${name}`,
};
