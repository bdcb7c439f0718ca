recycling-service:
  registerPoint:
    any: {operator: decides where points are}
  listPoints:
    everybody: to find a point nearby
  getPoint:
    everybody: to see whether there is room
  editPoint:
    any: {operator: decides where points are}
  retirePoint:
    any: {operator: decides where points are}
  registerDevice:
    any: {operator: puts devices into bins}
  listPointDevices:
    any: {operator: maintains the devices}
  retireBinDevice:
    any: {operator: maintains the devices}
  getRecyclingServices:
    everybody: to see which services the city offers
  reportReadings:
    own: {device: is the device}
  getSigningKey:
    own: {device: is the device}
    any: {operator: puts it into the device}
  listRefusedTelemetry:
    any: {operator: looks after bridges and devices}
  listAlarms:
    any: {operator: sends somebody}
  openDropOff:
    own: {resident: drops it off}
  getDropOff:
    own: {resident: drops it off}
    any: {operator: 'helps at the bin; never sees the code'}
  enterCode:
    own: {device: is in the bin}
  weighIn:
    own: {device: is in the bin}
  listWeighIns:
    own: {resident: dropped it off}
    any: {operator: looks at what is held}
  getWeighIn:
    own: {resident: dropped it off}
    any: {operator: settles disputes about weights}
  correctWeighIn:
    any: {operator: settles disputes about weights}
  reviewWeighIn:
    any: {operator: decides what is fraud}
  getCredit:
    own: {resident: is the resident}
    any: {operator: settles disputes about credit}
  listCreditEntries:
    own: {resident: is the resident}
    any: {operator: settles disputes about credit}
  listUnderWay:
    any: {service: forgets nobody before it has ended}
  getResidentRecord:
    any: {service: gives residents all that is known of them}
  putPickupItem:
    any: {operator: decides what is fetched at what price}
  getPickupItem:
    everybody: to know what is fetched at what price
  retirePickupItem:
    any: {operator: decides what is fetched at what price}
  listPickupItems:
    everybody: to know what is fetched at what price
  openPickupSlot:
    any: {operator: knows how many crews there are}
  listPickupSlots:
    everybody: to see when there is room
  openWeeklyPickupSlots:
    any: {operator: schedules the pickups}
  editPickupSlot:
    any: {operator: schedules the pickups}
  closePickupSlot:
    any: {operator: knows when a crew is ill}
  quotePickup:
    everybody: to know what it costs
  requestPickup:
    own: {resident: has something to be fetched, agent: 'acts for the resident, who has agreed'}
  listPickups:
    own: {resident: has something to be fetched, agent: 'acts for the resident, who has agreed'}
    any: {operator: helps on the phone}
  getPickup:
    own: {resident: has something to be fetched, agent: 'acts for the resident, who has agreed'}
    any: {operator: helps on the phone}
  confirmPickup:
    own: {resident: 'pays; nobody else spends a resident''s credit', agent: 'has the crew paid at the door, for a resident who has agreed'}
  amendPickup:
    own: {resident: has something to be fetched, agent: 'acts for the resident, who has agreed'}
    any: {operator: helps on the phone}
  getPickupCancelTerms:
    own: {resident: has something to be fetched, agent: 'acts for the resident, who has agreed'}
    any: {operator: helps on the phone}
  cancelPickup:
    own: {resident: has something to be fetched, agent: 'acts for the resident, who has agreed'}
    any: {operator: helps on the phone}
  reportMissedPickup:
    own: {resident: waited in vain, agent: 'acts for the resident, who has agreed'}
    any: {operator: helps on the phone}
  recordPickupOutcome:
    any: {operator: helps a crew whose phone is down}
  registerPlant:
    any: {operator: has the contracts with plants}
  listPlants:
    any: {crew: unloads there, plant: is one of them, operator: has the contracts with plants}
  getPlant:
    any: {crew: unloads there, plant: is one of them, operator: has the contracts with plants}
  editPlant:
    any: {operator: has the contracts with plants}
  retirePlant:
    any: {operator: has the contracts with plants}
  registerCrew:
    any: {operator: hires crews}
  getCrew:
    own: {crew: is the crew}
    any: {operator: hires crews}
  editCrew:
    any: {operator: hires crews}
  retireCrew:
    any: {operator: hires crews}
  listCrews:
    any: {operator: hires crews}
  startCrewShift:
    own: {crew: drives}
    any: {operator: helps a crew whose phone is down}
  endCrewShift:
    own: {crew: drives}
    any: {operator: helps a crew whose phone is down}
  getCrewRoute:
    own: {crew: drives it}
    any: {operator: sees where crews are}
  unload:
    own: {crew: drives}
    any: {operator: helps a crew whose phone is down}
  listCollectionJobs:
    any: {operator: sees what is full}
  planRoutes:
    any: {operator: decides who drives where}
  arriveAtStop:
    own: {crew: drives there}
    any: {operator: helps a crew whose phone is down}
  finishStop:
    own: {crew: drives there}
    any: {operator: helps a crew whose phone is down}
  getCertificate:
    own: {resident: wants to know where it went}
    any: {operator: answers for it}
  getCertificatePage:
    own: {resident: wants to know where it went}
    any: {operator: answers for it}
  listPlantEntries:
    own: {plant: took it}
    any: {operator: answers for it}
  getPlantBalance:
    own: {plant: took it}
    any: {operator: answers for it}
  recordHandOver:
    own: {plant: has it}
    any: {operator: 'has the depots, and helps a plant'}
  getCityFigures:
    everybody: the city answers to whoever lives in it
  getFiguresCsv:
    public: open data
  getPointsGeoJson:
    public: open data
  setPrice:
    any: {operator: decides what a kilogram is worth}
  setCurrentMaterialPrice:
    any: {operator: sets the prices}
  listPrices:
    everybody: to know what a kilogram is worth
