# What the drill `kubernetes` changes in the trial's values.
# No client of the drill opens this address.
publicUrl: https://yike.test
gatewayService: {type: NodePort}

# The demo city.
city: {name: Drill, country: CN, currency: CNY, zone: Asia/Shanghai, languages: [zh, en], centre: "31.2304,121.4737"}
map: {existingClaim: data-providers-0}

settings:
  YIKE_PAYMENT_PROVIDER_URL: http://providers:8090
  YIKE_LOCK_PROVIDER_URL: http://providers:8090
  YIKE_CARD_AT_DOOR: "true"
  # Simulated couriers do not wait ten minutes at a door.
  YIKE_UNREACHABLE_AFTER: 5s

services:
  gateway: &two {minReplicas: 2, maxReplicas: 2}
  order-service: *two
  store-service: *two
  dispatch-service: *two
  recycling-service:
    # The load books pickups for the next minute.
    env: {YIKE_RECYCLING_PICKUPS_LEAD: PT1S}
