# The OpenAPI documents for one kind of integrator. Each has the operations that contracts/access grants to its roles.
#
# roles: the roles of such an integrator's tokens
# open:  operations that need no role, and that the guides of this integrator use
# first: the groups that head the document; the others follow by name
platform:
  title: Yike for platforms
  summary: Get quotes, place orders and follow them.
  roles: [platform]
  open: [searchPlaces, lookUpPlaces, listProducts, getProductPhoto, listSellers, getSeller, planCart, listStores,
         getPaymentMethods, getDeliveryFee, listRatings, listRounds, getRound, getPhotoContent, findOrderByTrackingToken]
  first: [Quotes, Orders, Assortment, Catalogue, Places, Tracking, Codes, Refunds, Sandbox, Endpoints, Events]
store:
  title: Yike for stores
  summary: Keep prices and stock, answer offers and hand over orders.
  roles: [store, chain]
  open: [listStores, searchPlaces, getPaymentMethods, getDeliveryFee, listRatings, listRounds, getRound, getPhotoContent]
  first: [Offers, Items, Imports, Stores, Orders, Pickup, PickupLookups, Codes, Endpoints, Events]
fleet:
  title: Yike for fleets
  summary: Start shifts, report positions and deliver.
  roles: [fleet, courier]
  open: [getPhotoContent]
  first: [Couriers, Positions, CourierOffers, Trips, DispatchDeliveries, Earnings, Endpoints, Events]
