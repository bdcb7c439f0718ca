dispatch-service:
  registerCourier:
    own: {fleet: joins the fleet}
    any: {operator: lets couriers without a fleet in, service: registers an application that an operator confirmed}
  listCouriers:
    own: {courier: is the courier, fleet: of the fleet}
    any: {operator: keeps the city's couriers}
  getCourier:
    own: {courier: is the courier, fleet: of the fleet}
    any: {operator: keeps the city's couriers, service: asks whose courier it is}
  editCourier:
    own: {courier: is the courier, fleet: of the fleet}
    any: {operator: keeps the city's couriers}
  startShift:
    own: {courier: is the courier, fleet: of the fleet}
    any: {operator: helps a courier whose phone is down}
  endShift:
    own: {courier: is the courier, fleet: of the fleet}
    any: {operator: helps a courier whose phone is down}
  reportPositions:
    own: {courier: is the courier, fleet: of the fleet}
    any: {operator: helps a courier whose phone is down}
  getNextTask:
    own: {courier: is the courier, fleet: of the fleet}
    any: {operator: helps a courier whose phone is down}
  getCourierTrip:
    own: {courier: is the courier, fleet: of the fleet}
    any: {operator: helps a courier whose phone is down}
  getEarnings:
    own: {courier: is the courier, fleet: of the fleet}
    any: {operator: settles disputes about pay}
  listCourierOffers:
    own: {courier: was made the offer, fleet: of its courier}
    any: {operator: sees why nobody comes}
  getCourierOffer:
    own: {courier: was made the offer, fleet: of its courier}
    any: {operator: sees why nobody comes}
  acceptCourierOffer:
    own: {courier: was made the offer, fleet: of its courier}
    any: {operator: helps a courier whose phone is down}
  declineCourierOffer:
    own: {courier: was made the offer, fleet: of its courier}
    any: {operator: helps a courier whose phone is down}
  listDeliveries:
    own: {courier: carries it, fleet: its courier carries it, store: it starts there, platform: of its order, resident: it is theirs}
    any: {operator: answers for every delivery, service: shows it with the order}
  getDelivery:
    own: {courier: carries it, fleet: its courier carries it, store: it starts there, platform: of its order, resident: it is theirs}
    any: {operator: answers for every delivery, service: shows it with the order}
  getDeliveryHistory:
    own: {courier: carries it, fleet: its courier carries it, store: it starts there, platform: of its order, resident: it is theirs}
    any: {operator: answers for every delivery, service: shows it with the order}
  getDeliveryRecipient:
    own: {courier: carries it, fleet: its courier carries it}
    any: {operator: 'finds out for a courier whose phone is down; every reading is recorded'}
  getDeliveryPosition:
    own: {fleet: its courier carries it}
    any: {operator: answers for every delivery, service: shows it to the buyer}
  getDeliveryCell:
    own: {courier: carries it, fleet: its courier carries it}
    any: {operator: helps a courier whose phone is down}
  openDeliveryCell:
    own: {courier: carries it, fleet: its courier carries it}
    any: {operator: helps a courier whose phone is down}
  withdrawFromDelivery:
    own: {courier: carries it, fleet: its courier carries it}
    any: {operator: helps a courier whose phone is down}
  arriveAtPickup:
    own: {courier: carries it, fleet: its courier carries it}
    any: {operator: helps a courier whose phone is down}
  pickUp:
    own: {courier: carries it, fleet: its courier carries it}
    any: {operator: helps a courier whose phone is down}
  arriveAtDropoff:
    own: {courier: carries it, fleet: its courier carries it}
    any: {operator: helps a courier whose phone is down}
  handOver:
    own: {courier: carries it, fleet: its courier carries it}
    any: {operator: helps a courier whose phone is down}
  failDelivery:
    own: {courier: carries it, fleet: its courier carries it}
    any: {operator: helps a courier whose phone is down}
  returnDelivery:
    own: {courier: carries it, fleet: its courier carries it, store: it comes back there}
    any: {operator: helps a courier whose phone is down}
  getBagCode:
    own: {store: it starts there}
    any: {operator: helps a store whose till is down}
  reissueBagCode:
    own: {store: it starts there}
    any: {operator: helps when a code is locked}
  getRecipientCode:
    own: {platform: of its order, resident: it is theirs, store: tells whoever ordered at its counter without a name}
    any: {operator: helps a recipient who cannot see it}
  reissueRecipientCode:
    own: {store: it starts there}
    any: {operator: helps when a code is locked}
  uploadPhoto:
    own: {courier: carries it, fleet: its courier carries it}
    any: {operator: helps a courier whose phone is down}
  getPhoto:
    own: {courier: carries it, fleet: its courier carries it, store: it starts there, platform: of its order, resident: it is theirs}
    any: {operator: settles disputes about a hand-over, service: shows it with the order}
  getPhotoContent:
    public: the signature in the link is the permission, and it ends after ten minutes
  uploadSharedPhoto:
    everybody: whoever has a login may have something to show
  getSharedPhoto:
    everybody: the id is told only to those who see the thing that it belongs to
  getSharedPhotoContent:
    public: the signature in the link is the permission, and it ends after ten minutes
  listIncidents:
    own: {fleet: of its courier}
    any: {operator: decides}
  getIncident:
    own: {fleet: of its courier}
    any: {operator: decides}
  resolveIncident:
    any: {operator: decides}
  getResidentRecord:
    any: {service: makes the file that residents get of themselves}
  getSupply:
    any: {service: estimates when a courier comes, operator: sees where couriers are missing}
  getCourierTariff:
    any: {operator: sets the city's tariffs}
  saveCourierTariff:
    any: {operator: sets the city's tariffs}
  listCourierTariffChanges:
    any: {operator: audits changes of the tariffs}

# Served by every service that takes in events, under its own name.
