/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  whoAreYou: 'Qual é o seu perfil?',
  hello: name => (name ? `Olá, ${name}` : 'Olá'),
  noPageYet: 'A sua conta funciona com a API, mas ainda não tem página.',
  join: 'Aderir como loja ou estafeta',
  circles: 'Cobertura do bairro',
  health: 'Estado do sistema',
  around: {
    all: 'O que fica a 5, 10 e 15 minutos a pé de casa',
    shop: 'Loja',
    recycling: 'Ecoponto',
    kitchen: 'Cozinha',
    tools: 'Ferramentas',
    pharmacy: 'Farmácia',
    market: 'Mercado',
    room: 'Sala',
  },
  doors: {
    resident: { who: 'Moradores', what: 'Comprar, reservar, pedir recolhas' },
    store: { who: 'Lojas', what: 'Aceitar encomendas, gerir o stock' },
    courier: { who: 'Estafetas', what: 'Entregas e ganhos' },
    fleet: { who: 'Frotas', what: 'Entregas, estafetas, dinheiro e pagamentos' },
    keeper: { who: 'Espaços comunitários', what: 'Reservas, empréstimos e devoluções' },
    crew: { who: 'Equipas de recolha', what: 'Rota do dia e recolhas' },
    city: { who: 'Gestão da cidade', what: 'Números do dia, ocorrências e planeamento' },
    developer: { who: 'Programadores', what: 'Chaves de API, webhooks e registos de encomendas' },
  },
};
