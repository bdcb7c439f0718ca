dispatch-service:
  registerCourier:
    own: {fleet: registers couriers for its own fleet}
    any: {operator: registers independent couriers, service: registers an application that an operator confirmed}
  importCouriers:
    own: {fleet: registers couriers for its own fleet}
    any: {operator: registers independent couriers or those of a fleet}
  listCouriers:
    own: {courier: is the courier, fleet: the courier belongs to the fleet}
    any: {operator: manages the city's couriers, service: finds the logins that a fleet may see}
  getCourier:
    own: {courier: is the courier, fleet: the courier belongs to the fleet}
    any: {operator: manages the city's couriers, service: looks up the courier's fleet}
  editCourier:
    own: {courier: is the courier, fleet: the courier belongs to the fleet}
    any: {operator: manages the city's couriers}
  startShift:
    own: {courier: is the courier, fleet: the courier belongs to the fleet}
    any: {operator: acts for a courier whose phone is down}
  endShift:
    own: {courier: is the courier, fleet: the courier belongs to the fleet}
    any: {operator: acts for a courier whose phone is down}
  reportPositions:
    own: {courier: is the courier, fleet: the courier belongs to the fleet, store: delivers the order itself}
    any: {operator: acts for a courier whose phone is down}
  getNextTask:
    own: {courier: is the courier, fleet: the courier belongs to the fleet}
    any: {operator: acts for a courier whose phone is down}
  getCourierTrip:
    own: {courier: is the courier, fleet: the courier belongs to the fleet}
    any: {operator: acts for a courier whose phone is down}
  getEarnings:
    own: {courier: is the courier, fleet: the courier belongs to the fleet}
    any: {operator: settles disputes about pay}
  listCourierOffers:
    own: {courier: received the offer, fleet: concerns one of its couriers}
    any: {operator: investigates unassigned deliveries}
  getCourierOffer:
    own: {courier: received the offer, fleet: concerns one of its couriers}
    any: {operator: investigates unassigned deliveries}
  acceptCourierOffer:
    own: {courier: received the offer, fleet: concerns one of its couriers}
    any: {operator: acts for a courier whose phone is down}
  declineCourierOffer:
    own: {courier: received the offer, fleet: concerns one of its couriers}
    any: {operator: acts for a courier whose phone is down}
  listOpenDeliveries:
    own: {courier: is the courier, fleet: the courier belongs to the fleet}
    any: {operator: acts for a courier whose phone is down}
  takeOpenDelivery:
    own: {courier: is the courier, fleet: the courier belongs to the fleet}
    any: {operator: acts for a courier whose phone is down}
  takeOverDelivery:
    own: {store: is the pickup store, chain: one of its stores may}
    any: {operator: acts for a store whose POS is down}
  listDeliveries:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: is the pickup store, platform: placed the order, resident: owns the order, chain: one of its stores may}
    any: {operator: oversees all deliveries, service: shows it with the order}
  getDelivery:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: is the pickup store, platform: placed the order, resident: owns the order, chain: one of its stores may}
    any: {operator: oversees all deliveries, service: shows it with the order}
  getDeliveryHistory:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: is the pickup store, platform: placed the order, resident: owns the order, chain: one of its stores may}
    any: {operator: oversees all deliveries, service: shows it with the order}
  getDeliveryRecipient:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: delivers the order itself, chain: one of its stores may}
    any: {operator: 'looks it up for a courier whose phone is down; every read is audit-logged'}
  getDeliveryPosition:
    own: {fleet: its courier is assigned to the delivery}
    any: {operator: oversees all deliveries, service: shows it to the buyer}
  getDeliveryCarrier:
    own: {fleet: its courier is assigned to the delivery}
    any: {operator: oversees all deliveries, service: shows it to the buyer}
  getDeliveryCell:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: delivers the order itself, chain: one of its stores may}
    any: {operator: acts for a courier whose phone is down}
  openDeliveryCell:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: delivers the order itself, chain: one of its stores may}
    any: {operator: acts for a courier whose phone is down}
  withdrawFromDelivery:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: delivers the order itself, chain: one of its stores may}
    any: {operator: acts for a courier whose phone is down}
  arriveAtPickup:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: delivers the order itself, chain: one of its stores may}
    any: {operator: acts for a courier whose phone is down}
  pickUp:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: delivers the order itself, chain: one of its stores may}
    any: {operator: acts for a courier whose phone is down}
  arriveAtDropoff:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: delivers the order itself, chain: one of its stores may}
    any: {operator: acts for a courier whose phone is down}
  handOver:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: delivers the order itself, chain: one of its stores may}
    any: {operator: acts for a courier whose phone is down}
  failDelivery:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: delivers the order itself, chain: one of its stores may}
    any: {operator: acts for a courier whose phone is down}
  returnDelivery:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: receives the returned bag, chain: one of its stores may}
    any: {operator: acts for a courier whose phone is down}
  sendBagAgain:
    own: {store: is the pickup store, chain: one of its stores may}
    any: {operator: acts for a store whose POS is down}
  undoDeliveryStep:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: delivers the order itself, chain: one of its stores may}
    any: {operator: corrects a step after the carrier's time for it}
  correctDeliveryPayment:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: delivers the order itself, chain: one of its stores may}
    any: {operator: corrects a payment after the carrier's time for it}
  getBagCode:
    own: {store: is the pickup store, chain: one of its stores may}
    any: {operator: acts for a store whose POS is down, service: prints the store's ticket}
  reissueBagCode:
    own: {store: is the pickup store, chain: one of its stores may}
    any: {operator: helps when a code is locked}
  getRecipientCode:
    own: {platform: placed the order, resident: owns the order, store: gives the code to an anonymous counter customer, chain: one of its stores may}
    any: {operator: helps a recipient who cannot see it, service: shows it on the tracking page}
  reissueRecipientCode:
    own: {store: is the pickup store, chain: one of its stores may}
    any: {operator: helps when a code is locked}
  uploadPhoto:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: delivers the order itself, chain: one of its stores may}
    any: {operator: acts for a courier whose phone is down}
  getPhoto:
    own: {courier: is assigned to the delivery, fleet: its courier is assigned to the delivery, store: is the pickup store, platform: placed the order, resident: owns the order, chain: one of its stores may}
    any: {operator: settles disputes about a handover, service: shows it with the order}
  getPhotoContent:
    public: the link's signature authorises the request and expires after ten minutes
  uploadSharedPhoto:
    everybody: any authenticated caller may need to attach a photo
  getSharedPhoto:
    everybody: the id is disclosed only to callers who may read the resource that the photo belongs to
  getSharedPhotoContent:
    public: the link's signature authorises the request and expires after ten minutes
  listIncidents:
    own: {fleet: concerns one of its couriers}
    any: {operator: resolves incidents}
  getIncident:
    own: {fleet: concerns one of its couriers}
    any: {operator: resolves incidents}
  resolveIncident:
    any: {operator: resolves incidents}
  stopDelivery:
    any: {service: ends the order}
  getResidentRecord:
    any: {service: builds a resident's data export}
  getSupply:
    any: {service: estimates courier arrival times, operator: monitors courier shortages}
  getCourierTariff:
    any: {operator: sets the city's tariffs}
  saveCourierTariff:
    any: {operator: sets the city's tariffs}
  listCourierTariffChanges:
    any: {operator: audits changes of the tariffs}

# Served by every service that consumes events, under its own name.
