/// European Portuguese texts. The keys match those of zh.js.
import { many } from '../../shared/texts/pt.js';

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  importList: 'Importar uma lista',
  columns:
    'Cada linha é um estafeta. Precisa de nome e pode ter telefone, veículo, entregas em simultâneo e mala térmica.',
  importThem: count => `Importar ${many(count, 'estafeta', 'estafetas')}`,
  couriers: 'Estafetas',
  fleet: 'Frota',
  noFleet: 'Nenhuma',
  name: 'Nome',
  phone: 'Telefone',
  vehicle: 'Veículo',
  state: 'Estado',
  onShift: 'Em turno',
  offShift: 'Fora de turno',
  find: 'Nome ou telefone',
  noneYet: 'Ainda sem estafetas',
  active: 'Ativos',
  edit: 'Editar',
  capacity: 'Entregas em simultâneo',
  coolBox: 'Tem mala térmica',
  retire: 'Desativar',
  retireName: name => `Desativar ${name}?`,
  retireMeans:
    'Sai de turno e não pode iniciar outro. Uma ligação por usar deixa de funcionar. Mantém o acesso e a conta. Tem de concluir primeiro as entregas.',
  retired: 'Desativado',
  restore: 'Reativar',
  restored: 'Reativado',
  login: 'Acesso',
  hasLogin: 'Tem acesso',
  noLogin: 'Sem acesso',
  invitedUntil: day => `Convite até ${day}`,
  invite: 'Convidar',
  newLink: 'Nova ligação',
  link: 'Ligação de convite',
  linkMeans: day =>
    `Envie esta ligação só ao estafeta. Funciona uma vez, até ${day}. As anteriores deixam de funcionar.`,
  done: 'Concluído',
  revoke: 'Anular ligação',
  revoked: 'A ligação deixou de funcionar',
  removeLogin: 'Remover acesso',
  removeLoginOf: name => `Remover o acesso de ${name}?`,
  removeLoginMeans: 'A sessão termina de imediato, mesmo durante uma entrega. Depois pode convidar de novo.',
  vehicles: {
    on_foot: 'A pé',
    bicycle: 'Bicicleta',
    e_bike: 'Bicicleta elétrica',
    cargo_bike: 'Bicicleta de carga',
    car: 'Carro',
  },
};
