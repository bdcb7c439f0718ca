/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  whoAreYou: 'Choose your role',
  hello: name => (name ? `Hello, ${name}` : 'Hello'),
  noPageYet: 'Your account is for the API only.',
  join: 'Join as a store or courier',
  circles: 'Neighbourhood coverage',
  health: 'Service status',
  around: {
    all: 'What is 5, 10 and 15 minutes on foot from home',
    shop: 'Shop',
    recycling: 'Recycling',
    kitchen: 'Kitchen',
    tools: 'Tools',
    pharmacy: 'Pharmacy',
    market: 'Market',
    room: 'Meeting room',
  },
  doors: {
    resident: { who: 'Residents', what: 'Shop, borrow, book and recycle' },
    store: { who: 'Stores', what: 'Take orders and manage stock' },
    courier: { who: 'Couriers', what: 'Deliveries and earnings' },
    fleet: { who: 'Fleets', what: 'Deliveries, couriers, cash and pay' },
    keeper: { who: 'Facility staff', what: 'Bookings, loans and returns' },
    crew: { who: 'Recycling crews', what: 'Today’s route and pickups' },
    city: { who: 'City operators', what: 'Daily figures, open issues and planning' },
    developer: { who: 'Developers', what: 'API keys, webhooks and order logs' },
  },
};
