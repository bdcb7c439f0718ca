openapi: 3.1.0
info:
  title: Yike recycling-service
  version: 1.0.0
  summary: Recycling points and their sensors, drop-offs, credit and bulky waste pickups.
  description: |
    A recycling point has bins, which crews empty on a schedule or when a device reports them full. A resident opens a bin with a
    code, the device weighs the drop-off, and the resident is credited at the price valid at that time. A weigh-in that exceeds
    a fraud limit is held until an operator reviews it. No weigh-in is discarded silently.

    | caller | can read |
    |---|---|
    | anyone, without a token | points, materials, fill levels, prices, the pickup catalogue and its slots |
    | `device:ID` | nothing; it reports its readings, openings and weigh-ins |
    | `resident:ID` | their own drop-offs, weigh-ins, credit and pickups |
    | agent | pickups of residents who gave the agent a mandate |
    | `crew:ID` | its own route and stops, including their addresses |
    | operator | everything |

    A request without the required role returns 403. A request for another party's resource returns 404, as if it did not exist.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - name: Points
    description: Recycling points, the materials they accept, fill levels and fill forecasts.
  - name: Materials
    description: The city's materials, with their densities and schedules.
  - name: Bins
    description: Single bins, their schedules, and requests to empty them.
  - name: PickupHolidays
    description: How pickup slots follow the city's holidays.
  - name: Telemetry
    description: Device readings and the alarms they raise.
  - name: SensorNetworks
    description: Network servers, such as ChirpStack and The Things Stack, that report for fill-level sensors.
  - name: SensorUplinks
    description: The messages of those network servers.
  - name: DropOffs
    description: Opening a bin with a code; recording, correcting and reviewing weigh-ins.
  - name: Credit
    description: A resident's recycling credit and its ledger entries.
  - name: Residents
    description: Internal operations for the erasure and export of a resident's data.
  - name: Prices
    description: Material prices per kilogram and per piece, with their validity periods.
  - name: Pickups
    description: 'Pickups of bulky waste and appliances: the catalogue, time slots and bookings.'
  - name: RecyclingImports
    description: Importing lists of recycling points and of bulky items.
  - name: PickupCheckouts
    description: Paying for a pickup at WeChat Pay, Alipay or Stripe.
  - name: PickupSupport
    description: Finding a pickup, reading its history, booking it again, and cancelling slots.
  - name: PickupRefunds
    description: Refunds and adjustments of pickups.
  - name: CrewCorrections
    description: Correcting a crew's reports, and interrupting its shift.
  - name: Crews
    description: Collection jobs, crews, their routes and disposal plants.
  - name: CollectionDay
    description: Today's due bins by material, and the next days' scheduled visits.
  - name: Custody
    description: The chain of custody from the resident to the plant.
  - name: Figures
    description: The city's collection statistics, as an API and as open data.
  - name: RecyclingSetup
    description: Which recycling services the city has set up.
  - name: RecyclingAccounts
    description: Balances, statements and transfers of crews and recycling.
  - name: RecyclingAccountExports
    description: Those statements as CSV.
paths:
  /v1/recycling-services:
    get:
      tags: [RecyclingSetup]
      operationId: getRecyclingServices
      summary: Get the available recycling services
      description: >-
        Needs no token. Clients use it to offer residents only what the city can carry out, and to show operators what is missing.
      security: []
      responses:
        '200':
          description: The services that are currently available.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingServices'}
              example: {points: true, dropOffs: false, pickups: true, missing: [device], itemsWithoutCrew: [fridge], slotsWithoutCrew: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/recycling-points:
    post:
      tags: [Points]
      operationId: registerPoint
      summary: Register a recycling point
      description: >-
        Role `operator`. A point needs at least one bin, in `bins` or `streams`. `registerDevice` adds a device to a bin.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPoint'}
            example: {name: Compound gate, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, streams: [{material: plastic, volumeLitres: 240}, {material: paper, volumeLitres: 240}], hours: [{day: mon, opens: '06:00', closes: '22:00'}]}
      responses:
        '201':
          description: The registered point. Its bins have no readings yet.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPoint'}
              examples:
                shown: {$ref: '#/components/examples/Point'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PointRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Points]
      operationId: listPoints
      summary: List or search recycling points
      description: >-
        Needs no token. Only an operator also gets the points that are `residentsOnly`.
        A stream (the bin for one material) whose last reading is older than 30 minutes is `unknown`, never
        empty. For a sensor, its network's `staleAfterMinutes` applies instead.
      security: []
      parameters:
        - {name: material, in: query, description: 'Return only points that accept this material. Default: all points.', schema: {$ref: '#/components/schemas/Material'}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - {name: q, in: query, description: 'Return only points whose names contain all these words, in any case and with or without accents. Default: all points.', schema: {type: string, maxLength: 100}}
        - {name: level, in: query, description: 'Return only points in this state. Default: all points.', schema: {$ref: '#/components/schemas/PointLevel'}}
        - {name: order, in: query, description: 'Default: `newest`.', schema: {$ref: '#/components/schemas/PointOrder'}}
        - {name: reversed, in: query, description: 'Reverse the order. Default: false.', schema: {type: boolean}}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPointPage'}
              examples:
                shown: {$ref: '#/components/examples/PointPage'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/recycling-points/{pointId}:
    parameters:
      - {$ref: '#/components/parameters/PointId'}
    get:
      tags: [Points]
      operationId: getPoint
      summary: Get a recycling point with its fill forecasts
      description: Needs no token. `fullAt` is absent if the bin has no recent reading or less than a day of history.
      security: []
      responses:
        '200':
          description: The point.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPoint'}
              examples:
                shown: {$ref: '#/components/examples/PointWithForecast'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Points]
      operationId: editPoint
      summary: Update a recycling point
      description: Role `operator`. Replaces the name, location and opening hours. `addBin`, `editBin` and `removeBin` change the bins.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PointEdit'}
            example: {name: Compound gate, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, hours: [{day: mon, opens: '06:00', closes: '02:00'}]}
      responses:
        '200':
          description: The updated resource.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPoint'}
              examples:
                shown: {$ref: '#/components/examples/Point'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/HoursRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/recycling-points/{pointId}/bins:
    parameters:
      - {$ref: '#/components/parameters/PointId'}
    post:
      tags: [Bins]
      operationId: addBin
      summary: Add a bin to a point
      description: >-
        Role `operator`. A point can have several bins of one material.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewBin'}
            example: {materialCode: glass, volumeLitres: 2500}
      responses:
        '200':
          description: The bin's point.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPoint'}
              examples:
                shown: {$ref: '#/components/examples/Point'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `too_many_bins`; `material_code_unknown`; `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:too_many_bins', title: A point has at most 100 bins, status: 422, code: too_many_bins}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bins/{binId}:
    parameters:
      - {$ref: '#/components/parameters/BinId'}
    put:
      tags: [Bins]
      operationId: editBin
      summary: Update a bin
      description: >-
        Role `operator`. Changes the material, volume and own schedule. The bin keeps its device.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewBin'}
            example: {materialCode: glass, volumeLitres: 2500, schedule: {weekdays: [mon, thu]}}
      responses:
        '200':
          description: The bin's point.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPoint'}
              examples:
                shown: {$ref: '#/components/examples/Point'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `material_code_unknown`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:material_code_unknown', title: The city has no such material, status: 422, code: material_code_unknown}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [Bins]
      operationId: removeBin
      summary: Remove a bin
      description: >-
        Role `operator`. The bin's device is retired, and its weigh-ins stay. Its schedule ends, but a job for another
        cause still empties it. Repeating the request has no further effect.
      responses:
        '200':
          description: The bin's point.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPoint'}
              examples:
                shown: {$ref: '#/components/examples/Point'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `last_bin`: a point needs one bin, so retire the point instead.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:last_bin', title: A point needs at least one bin, status: 409, code: last_bin}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bins/{binId}/send-crew:
    parameters:
      - {$ref: '#/components/parameters/BinId'}
    post:
      tags: [Bins]
      operationId: requestBinCollection
      summary: Send a crew to a bin
      description: >-
        Role `operator`. The bin is due now, with the cause `requested`. Repeating the request has no further effect
        until the bin is emptied.
      responses:
        '200':
          description: The bin's point.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPoint'}
              examples:
                shown: {$ref: '#/components/examples/Point'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bins/{binId}/withdraw-request:
    parameters:
      - {$ref: '#/components/parameters/BinId'}
    post:
      tags: [Bins]
      operationId: withdrawBinCollection
      summary: Withdraw the request for a crew
      description: >-
        Role `operator`. The bin stays in its job if it has another cause, or if a crew has already set out for it.
      responses:
        '200':
          description: The bin's point.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPoint'}
              examples:
                shown: {$ref: '#/components/examples/Point'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bins/{binId}/trust-sensor:
    parameters:
      - {$ref: '#/components/parameters/BinId'}
    post:
      tags: [Bins]
      operationId: trustBinSensor
      summary: Clear the alarm of a stuck sensor
      description: >-
        Role `operator`. The sensor's fill levels count again. Without such an alarm, nothing changes.
      responses:
        '200':
          description: The bin's point.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPoint'}
              examples:
                shown: {$ref: '#/components/examples/Point'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/materials:
    get:
      tags: [Materials]
      operationId: listMaterials
      summary: List the city's materials
      description: >-
        Needs no token. Sorted by family and code. Each family has a standard material, whose code is the family's name.
      x-complete: true
      security: []
      responses:
        '200':
          description: All materials, at most 200.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CityMaterialList'}
              example: {items: [{code: green_glass, material: glass, name: Green glass, gramsPerLitre: 300, schedule: {everyWeeks: 2}, bins: 115}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/materials/{materialCode}:
    parameters:
      - {name: materialCode, in: path, required: true, description: The material's code., schema: {$ref: '#/components/schemas/MaterialCode'}, example: green_glass}
    put:
      tags: [Materials]
      operationId: putMaterial
      summary: Create or replace a material
      description: >-
        Role `operator`. With a schedule, the material's bins are spread over the working days of the crews that take it.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CityMaterialEdit'}
            example: {material: glass, name: Green glass, gramsPerLitre: 300, schedule: {everyWeeks: 2}}
      responses:
        '200':
          description: The material.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CityMaterial'}
              example: {code: green_glass, material: glass, name: Green glass, gramsPerLitre: 300, schedule: {everyWeeks: 2}, bins: 115}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `material_standard`: a standard material keeps its family; `too_many_materials`: the city has 200.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:material_standard', title: A standard material keeps its family and cannot be deleted, status: 422, code: material_standard}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [Materials]
      operationId: deleteMaterial
      summary: Delete a material
      description: >-
        Role `operator`. Repeating the request has no further effect.
      responses:
        '204': {description: The material no longer exists.}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409':
          description: >-
            `material_in_use`: a bin or a crew has the material; `material_standard`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:material_in_use', title: A bin or a crew has this material, status: 409, code: material_in_use}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/recycling-points/{pointId}/retire:
    parameters:
      - {$ref: '#/components/parameters/PointId'}
    post:
      tags: [Points]
      operationId: retirePoint
      summary: Retire a recycling point
      description: >-
        Role `operator`. The point is no longer listed and accepts no drop-offs, and its devices are retired. The
        contents of its bins are still collected. Repeating the request returns the same response.
      responses:
        '200':
          description: The retired resource.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPoint'}
              examples:
                shown: {$ref: '#/components/examples/Point'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/recycling-points/{pointId}/devices:
    parameters:
      - {$ref: '#/components/parameters/PointId'}
    post:
      tags: [Points]
      operationId: registerDevice
      summary: Register a device for a bin
      description: >-
        Role `operator`. With `replace`, the bin's previous device is retired, and its readings are rejected. Afterwards,
        create a client with the party `device:ID` in identity-service. A device with `sensor` needs no client, because
        its network reports for it. Such a device does not open the bin and does not weigh for credit.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {name: replace, in: query, description: 'Must be true if the bin has another device, which is then retired. Default: false.', schema: {type: boolean, default: false}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDevice'}
            example: {material: plastic}
      responses:
        '201':
          description: The registered resource.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingDevice'}
              examples:
                shown: {$ref: '#/components/examples/Device'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/DeviceRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Points]
      operationId: listPointDevices
      x-complete: true
      summary: List the devices of a recycling point
      description: >-
        Role `operator`. At most one device per bin. Retired devices are not listed.
      responses:
        '200':
          description: The devices.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingDeviceList'}
              example: {items: [{deviceId: 01937f3c-0000-7000-8000-00000000b201, pointId: 01937f3c-0000-7000-8000-00000000b101, material: plastic, registeredAt: '2026-11-20T08:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/devices/{deviceId}/retire:
    parameters:
      - {$ref: '#/components/parameters/DeviceId'}
    post:
      tags: [Points]
      operationId: retireBinDevice
      summary: Retire a device
      description: >-
        Role `operator`. The device's reports are refused from then on, and no code opens its bin until another device is registered. Repeating the request changes nothing.
      responses:
        '200':
          description: The retired resource.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingDevice'}
              example: {deviceId: 01937f3c-0000-7000-8000-00000000b201, pointId: 01937f3c-0000-7000-8000-00000000b101, material: plastic, registeredAt: '2026-11-20T08:00:00Z', retiredAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/devices/{deviceId}/readings:
    parameters:
      - {$ref: '#/components/parameters/DeviceId'}
    post:
      tags: [Telemetry]
      operationId: reportReadings
      summary: Report readings
      description: >-
        Role `device`, for itself only. A batch has at most 5,000 readings, in any order, and at most 2 MiB. A duplicate
        reading is counted as repeated. An invalid reading is rejected individually, and the others are stored. `sentAt`
        is the device's clock time at sending. If it is off by more than 30 seconds, all times in the batch are
        corrected by that offset.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReadingBatch'}
            example: {sentAt: '2026-11-23T10:00:05Z', readings: [{measuredAt: '2026-11-23T10:00:00Z', fillPercent: 62.5, weightGrams: 41200, temperatureCelsius: 18.5, tiltDegrees: 1, batteryPercent: 88, door: closed}]}
      responses:
        '200':
          description: The result for the batch. At least one reading was stored or was a duplicate.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReadingsReceipt'}
              examples:
                shown: {$ref: '#/components/examples/Receipt'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DeviceRetired'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ReadingsRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/devices/{deviceId}/signing-key:
    parameters:
      - {$ref: '#/components/parameters/DeviceId'}
    get:
      tags: [Telemetry]
      operationId: getSigningKey
      summary: Get a device's signing key
      description: >-
        Role `device`, for itself only, or `operator`, to install the key on the device. The device signs the readings
        that it sends through a fleet bridge with this key. Every request returns the same key.
        `telemetry.asyncapi.yaml` describes the signature and how a bridge publishes readings.
      responses:
        '200':
          description: The key.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SigningKey'}
              example: {deviceId: 01937f3c-0000-7000-8000-00000000b201, algorithm: hmac-sha256, key: h0Fxkq3cqfZ9yqYVn2u3S4u8l3cXkqvB2kqkZl0nq7E}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DeviceRetired'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/sensor-networks:
    post:
      tags: [SensorNetworks]
      operationId: createSensorNetwork
      summary: Create a sensor network
      description: >-
        Role `operator`. The response has the network's secret, which no other operation returns. Afterwards, connect
        each sensor to its bin with `registerDevice`.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSensorNetwork'}
            example: {name: District LoRaWAN, preset: chirpstack, staleAfterMinutes: 180}
      responses:
        '201':
          description: The ID and secret of the new network.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SensorNetworkSecret'}
              examples:
                shown: {$ref: '#/components/examples/SensorNetworkSecret'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [SensorNetworks]
      operationId: listSensorNetworks
      x-complete: true
      summary: List sensor networks, oldest first
      description: Role `operator`. Removed networks are not listed.
      responses:
        '200':
          description: The networks, without `unknownDevices`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SensorNetworkList'}
              example: {items: [{networkId: 01937f3c-0000-7000-8000-00000000bd01, name: District LoRaWAN, preset: chirpstack, mapping: {deviceId: /deviceInfo/devEui, time: /time, distanceMillimetres: /object/distance}, staleAfterMinutes: 180, sensorCount: 0, createdAt: '2026-11-20T08:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/sensor-networks/{networkId}:
    parameters:
      - {$ref: '#/components/parameters/SensorNetworkId'}
    get:
      tags: [SensorNetworks]
      operationId: getSensorNetwork
      summary: Get a sensor network with its unknown devices
      description: Role `operator`.
      responses:
        '200':
          description: The network.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SensorNetwork'}
              examples:
                shown: {$ref: '#/components/examples/SensorNetwork'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [SensorNetworks]
      operationId: editSensorNetwork
      summary: Update a sensor network
      description: Role `operator`. The mapping applies to later messages. The secret does not change.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSensorNetwork'}
            example: {name: District LoRaWAN, preset: chirpstack, mapping: {deviceId: /deviceInfo/devEui, time: /time, distanceMillimetres: /object/distance}, staleAfterMinutes: 720}
      responses:
        '200':
          description: The updated resource.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SensorNetwork'}
              examples:
                shown: {$ref: '#/components/examples/SensorNetwork'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [SensorNetworks]
      operationId: removeSensorNetwork
      summary: Remove a sensor network
      description: >-
        Role `operator`. The secret stops working, and the network's sensors are retired. Their readings are kept.
        Repeating the request changes nothing.
      responses:
        '204':
          description: The network is removed.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/sensor-networks/{networkId}/rotate-secret:
    parameters:
      - {$ref: '#/components/parameters/SensorNetworkId'}
    post:
      tags: [SensorNetworks]
      operationId: rotateSensorNetworkSecret
      summary: Rotate the secret of a sensor network
      description: >-
        Role `operator`. The previous secret stops working at once, for HTTP requests and for new MQTT connections.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The new secret.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SensorNetworkSecret'}
              examples:
                shown: {$ref: '#/components/examples/SensorNetworkSecret'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/sensor-networks/{networkId}/uplinks:
    parameters:
      - {$ref: '#/components/parameters/SensorNetworkId'}
    post:
      tags: [SensorUplinks]
      operationId: receiveSensorUplink
      x-between-services: true
      summary: Receive a message from a network server
      description: >-
        Called by the network server, with the network's secret instead of a token. The network's mapping turns the
        message into a reading. A message without a usable reading also gets 204, because a retry would not help.
        `getSensorNetwork` shows the outcome of the last message. A duplicate message has no effect.
      security: []
      parameters:
        - {name: X-Sensor-Secret, in: header, required: true, description: The network's secret., schema: {type: string, maxLength: 200}, example: 6Qk5y0q7kq3EVqZ7S2z0kGqkQm8J9h7lq3nJwq1Yx3m}
        - {name: event, in: query, description: 'The event type, which ChirpStack adds. Any type other than `up` is ignored. Default: `up`.', schema: {type: string, maxLength: 40}, example: up}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, description: The message in the network server's own format.}
            example: {time: '2026-11-23T10:00:00.123456789+00:00', deviceInfo: {devEui: 24e124329c090021}, object: {battery: 97, temperature: 11.5, distance: 640, position: normal}}
      responses:
        '204':
          description: The message was received.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/SensorSecretWrong'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/refused-telemetry:
    get:
      tags: [Telemetry]
      operationId: listRefusedTelemetry
      summary: List rejected fleet bridge telemetry, newest first
      description: >-
        Role `operator`. A bridge receives no response, so rejected messages and readings are counted here by day,
        device and reason.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RefusedTelemetryPage'}
              example: {items: [{deviceId: 01937f3c-0000-7000-8000-00000000b201, code: signature_wrong, count: 3, lastAt: '2026-11-23T10:00:05Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/alarms:
    get:
      tags: [Telemetry]
      operationId: listAlarms
      summary: List alarms, newest first
      description: Role `operator`. A bin has at most one open alarm of each kind.
      parameters:
        - {name: open, in: query, description: '`true` returns only open alarms, `false` only cleared alarms. Default: both.', schema: {type: boolean}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AlarmPage'}
              examples:
                shown: {$ref: '#/components/examples/AlarmPage'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/drop-offs:
    get:
      tags: [DropOffs]
      operationId: listDropOffsInProgress
      x-complete: true
      summary: List the caller's drop-offs in progress
      description: Role `resident`. Returns the drop-off that is `awaiting` or `opened`, if there is one.
      responses:
        '200':
          description: The drop-offs in progress.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DropOffList'}
              example: {items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    post:
      tags: [DropOffs]
      operationId: openDropOff
      summary: Create a drop-off and its bin code
      description: >-
        Role `resident`. The code opens this bin once, within ten minutes. A resident can have one drop-off in progress
        at a time.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDropOff'}
            example: {pointId: 01937f3c-0000-7000-8000-00000000b101, material: plastic}
      responses:
        '201':
          description: The drop-off, with the code to enter at the bin.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DropOff'}
              examples:
                shown: {$ref: '#/components/examples/DropOff'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/DropOffConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/DropOffRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/drop-offs/{dropOffId}/cancel:
    parameters:
      - {$ref: '#/components/parameters/DropOffId'}
    post:
      tags: [DropOffs]
      operationId: cancelDropOff
      summary: Cancel a drop-off
      description: >-
        Role `resident`. The resident can then get a code for another bin. An unused code becomes `expired`. An opened
        drop-off becomes `closed`, and a weigh-in that arrives later is still credited. A drop-off that has ended does
        not change.
      responses:
        '200':
          description: The drop-off.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DropOff'}
              examples:
                shown: {$ref: '#/components/examples/DropOff'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/drop-offs/{dropOffId}:
    parameters:
      - {$ref: '#/components/parameters/DropOffId'}
    get:
      tags: [DropOffs]
      operationId: getDropOff
      summary: Get a drop-off
      description: The code is returned only to the resident, and only while it is valid.
      responses:
        '200':
          description: The drop-off.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DropOff'}
              examples:
                shown: {$ref: '#/components/examples/DropOff'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/devices/{deviceId}/openings:
    parameters:
      - {$ref: '#/components/parameters/DeviceId'}
    post:
      tags: [DropOffs]
      operationId: enterCode
      summary: Open a bin with a code
      description: >-
        Role `device`, for itself only. Five wrong codes within ten minutes lock the bin for ten minutes. Repeating a
        code while the bin is open for it returns the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EnteredCode'}
            example: {code: '482913'}
      responses:
        '200':
          description: The code is valid. The device opens the door.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BinOpening'}
              examples:
                shown: {$ref: '#/components/examples/Opening'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CodeLocked'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/WrongCode'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/devices/{deviceId}/weigh-ins:
    parameters:
      - {$ref: '#/components/parameters/DeviceId'}
    post:
      tags: [DropOffs]
      operationId: weighIn
      summary: Record a weigh-in
      description: >-
        Role `device`, for itself only. The weigh-in is credited at the price valid at `weighedAt`, or held for the
        `reasons` in the response. A weigh-in that arrives late because the device was offline is also accepted.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewWeighIn'}
            example: {dropOffId: 01937f3c-0000-7000-8000-00000000b301, weightGrams: 1250, barcodes: ['6901234567892'], weighedAt: '2026-11-23T10:02:00Z'}
      responses:
        '201':
          description: The weigh-in, credited or held.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WeighIn'}
              examples:
                shown: {$ref: '#/components/examples/WeighIn'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/WeighInConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/WeighInRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/weigh-ins:
    get:
      tags: [DropOffs]
      operationId: listWeighIns
      summary: List weigh-ins, newest first
      description: A resident sees their own weigh-ins. An operator sees all.
      parameters:
        - {name: state, in: query, description: 'Return only results in this state. Default: all states.', schema: {$ref: '#/components/schemas/WeighInState'}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - {name: residentId, in: query, description: 'Return only this resident''s weigh-ins. Default: all that the caller may see.', schema: {type: string, format: uuid}}
        - {name: pointId, in: query, description: 'Return only weigh-ins at this recycling point. Default: all points.', schema: {type: string, format: uuid}}
        - {name: from, in: query, description: 'Return only those weighed at or after this time. Default: no limit.', schema: {type: string, format: date-time}}
        - {name: until, in: query, description: 'Return only those weighed before this time. Default: no limit.', schema: {type: string, format: date-time}}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WeighInPage'}
              examples:
                shown: {$ref: '#/components/examples/WeighInPage'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/weigh-ins/{weighInId}:
    parameters:
      - {$ref: '#/components/parameters/WeighInId'}
    get:
      tags: [DropOffs]
      operationId: getWeighIn
      summary: Get a weigh-in
      responses:
        '200':
          description: The weigh-in.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WeighIn'}
              examples:
                shown: {$ref: '#/components/examples/WeighIn'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/weigh-ins/{weighInId}/correct:
    parameters:
      - {$ref: '#/components/parameters/WeighInId'}
    post:
      tags: [DropOffs]
      operationId: correctWeighIn
      summary: Correct the weight of a weigh-in
      description: >-
        Role `operator`. The original credit is reversed and the corrected amount is credited. Both entries stay in the
        ledger. The request fails if the resident has already spent the credit to be reversed.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WeighInCorrection'}
            example: {weightGrams: 1050, reason: The scale showed a wet bag}
      responses:
        '200':
          description: The corrected weigh-in.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WeighIn'}
              examples:
                shown: {$ref: '#/components/examples/CorrectedWeighIn'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CorrectionConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/weigh-ins/{weighInId}/review:
    parameters:
      - {$ref: '#/components/parameters/WeighInId'}
    post:
      tags: [DropOffs]
      operationId: reviewWeighIn
      summary: Release or refuse a held weigh-in
      description: Role `operator`. Repeating the same decision returns the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WeighInReview'}
            example: {decision: release, reason: A whole household moved out}
      responses:
        '200':
          description: The reviewed weigh-in.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WeighIn'}
              examples:
                shown: {$ref: '#/components/examples/ReleasedWeighIn'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ReviewConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/credit:
    parameters:
      - {$ref: '#/components/parameters/ResidentId'}
    get:
      tags: [Credit]
      operationId: getCredit
      summary: Get a resident's credit
      description: >-
        `balance` can be spent. `held` awaits an operator's review. `reserved` is reserved for orders in progress.
      responses:
        '200':
          description: The balances.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Credit'}
              examples:
                shown: {$ref: '#/components/examples/Credit'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/credit/entries:
    parameters:
      - {$ref: '#/components/parameters/ResidentId'}
    get:
      tags: [Credit]
      operationId: listCreditEntries
      summary: List a resident's credit entries, newest first
      description: Entries are never changed or deleted. Their sum is the balance.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CreditEntryPage'}
              examples:
                shown: {$ref: '#/components/examples/CreditEntryPage'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/under-way:
    parameters:
      - {$ref: '#/components/parameters/ResidentId'}
    get:
      tags: [Residents]
      operationId: listUnderWay
      x-complete: true
      summary: List a resident's activities in progress
      description: >-
        Internal, role `service`; the gateway does not route it. A resident is erased only after these activities have
        ended: pickups, an open bin, and credit reserved for an order. `until` is the expected end.
      responses:
        '200':
          description: All activities in progress. The list is empty if there are none.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UnderWayList'}
              example: {items: [{what: pickup, id: 01937f3c-0000-7000-8000-00000000bb02, until: '2026-11-26T05:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/record:
    parameters:
      - {$ref: '#/components/parameters/ResidentId'}
    get:
      tags: [Residents]
      operationId: getResidentRecord
      summary: Export a resident's data
      description: >-
        Internal, role `service`; the gateway does not route it. Returns one section per kind of data, in plain
        language, for the resident's personal data export.
      responses:
        '200':
          description: The resident's data. The sections are empty if the resident has never used the service.
          content:
            application/json:
              schema: {type: object, additionalProperties: true}
              example: {pickups: [], dropOffs: [], credit: {balance: {amount: 150, currency: CNY}, entries: []}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/material-prices:
    post:
      tags: [Prices]
      operationId: setPrice
      summary: Schedule a material price
      description: >-
        Role `operator`. Sets the price per kilogram and per piece from `validFrom`, when the previous price ends.
        `validFrom` cannot be in the past, so earlier weigh-ins keep their price.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewMaterialPrice'}
            example: {material: plastic, perKilogram: {amount: 120, currency: CNY}, validFrom: '2026-12-01T00:00:00Z'}
      responses:
        '201':
          description: The new price.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MaterialPrice'}
              examples:
                shown: {$ref: '#/components/examples/Price'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PriceRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Prices]
      operationId: listPrices
      summary: List material prices
      description: Needs no token. Returns at most the 200 latest prices, sorted by material and then newest first.
      security: []
      responses:
        '200':
          description: The prices.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MaterialPriceList'}
              examples:
                shown: {$ref: '#/components/examples/PriceList'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/material-prices/{material}:
    parameters:
      - {name: material, in: path, required: true, description: The material., schema: {$ref: '#/components/schemas/Material'}, example: plastic}
    put:
      tags: [Prices]
      operationId: setCurrentMaterialPrice
      summary: Set a material's price with immediate effect
      description: >-
        Role `operator`. The previous price ends now, and earlier weigh-ins keep it. Refused with `valid_from_not_last` while a future price is scheduled.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CurrentMaterialPrice'}
            example: {perKilogram: {amount: 120, currency: CNY}}
      responses:
        '200':
          description: The new price.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MaterialPrice'}
              examples:
                shown: {$ref: '#/components/examples/Price'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PriceRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-items/{itemCode}:
    parameters:
      - {$ref: '#/components/parameters/ItemCode'}
    get:
      tags: [Pickups]
      operationId: getPickupItem
      summary: Get a catalogue item
      description: Needs no token. Retired items are also returned.
      security: []
      responses:
        '200':
          description: The item.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupItem'}
              examples:
                shown: {$ref: '#/components/examples/PickupItem'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Pickups]
      operationId: putPickupItem
      summary: Create or replace a catalogue item
      description: >-
        Role `operator`. Creates the item, or restores a retired one. To change an item that is on offer, send
        `If-Match`. Existing bookings keep their terms.
      parameters:
        - {name: If-Match, in: header, required: false, description: 'The `ETag` from the last read of the item. Required to change an item that is on offer.', schema: {type: string, minLength: 3, maxLength: 40}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPickupItem'}
            example: {name: Refrigerator, kind: appliance, litres: 600, weightGrams: 65000, twoPersons: true, terms: [{condition: working, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}}, {condition: broken, price: {amount: 1500, currency: CNY}, credit: {amount: 0, currency: CNY}}]}
      responses:
        '200':
          description: The stored item.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupItem'}
              examples:
                shown: {$ref: '#/components/examples/PickupItem'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ItemRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-items/{itemCode}/retire:
    parameters:
      - {$ref: '#/components/parameters/ItemCode'}
    post:
      tags: [Pickups]
      operationId: retirePickupItem
      summary: Retire a catalogue item
      description: >-
        Role `operator`. The item is no longer listed and cannot be booked. Existing bookings are still collected.
        `putPickupItem` restores the item. Repeating the request returns the same response.
      responses:
        '200':
          description: The retired resource.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupItem'}
              examples:
                shown: {$ref: '#/components/examples/PickupItem'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-items:
    get:
      tags: [Pickups]
      operationId: listPickupItems
      x-complete: true
      summary: List catalogue items and their prices
      description: >-
        Needs no token. Sorted by code, or with `q` by relevance. The codes `other-small`, `other-medium` and
        `other-large` stand for anything that is not listed, and no search returns them.
      security: []
      parameters:
        - {name: q, in: query, description: 'What a resident typed, such as `an old sofa`. It finds names and keywords, also by synonyms, pinyin and despite typos. Default: all items.', schema: {type: string, maxLength: 100}}
      responses:
        '200':
          description: The catalogue.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupItemList'}
              examples:
                shown: {$ref: '#/components/examples/PickupItems'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/recycling-imports/{list}:
    parameters:
      - {name: list, in: path, required: true, schema: {$ref: '#/components/schemas/RecyclingList'}, description: What the file lists., example: items}
    post:
      tags: [RecyclingImports]
      operationId: importRecyclingList
      summary: Import recycling points or bulky items from a file
      description: |-
        Role `operator`. Imports a CSV file, a workbook or GeoJSON in one transaction. Columns are found by their headings and content. Missing rows and empty cells remove nothing, so importing a file again has no effect. The limits are 16 MB, 20,000 rows, 20,000 bins and 2,000 items. The bins' visit days and jobs follow within a few seconds.

        A dry run returns the `questions` that the file leaves open, and assumes their first options. An import without a needed answer fails with 400, and lists the options.

        - `points`: a row is a bin, a number of bins, or a point with several materials. Rows with the same site number, or else the same coordinates, form one point, and find it again. Volume, schedule, sensor ID and sensor distances are optional.
        - `items`: a row needs a name and a fee. An item is found again by its name. A new item's weight and volume are estimated unless the file has them.
      parameters:
        - {name: trial, in: query, description: 'Dry run: reads the file and changes nothing. Default: false.', schema: {type: boolean, default: false}}
        - {name: columns, in: query, description: 'Assigns the file''s columns by position, separated by commas: one of `reading.fields`, `ignore`, or `auto` to detect it. Only `binsOfMaterial` may occur several times. Default: `auto` for all.', schema: {type: string, maxLength: 4000, pattern: '^[A-Za-z,]*$'}}
        - {name: decimalMark, in: query, description: "How to read a number such as `1.250`: `point` or `comma` is the decimal mark. Default: what the file's other numbers show, else the custom of the city's country.", schema: {type: string, pattern: '^(point|comma)$'}}
        - {name: encoding, in: query, description: "The encoding of a text file, one of `reading.encodings`. Default: detected from the content. Text that does not decode is refused with `encoding_unclear`.", schema: {type: string, maxLength: 40, pattern: '^[A-Za-z0-9_-]+$'}}
        - {name: sheet, in: query, description: 'The name of the sheet to import, or `*` for all sheets with the same headings. Default: the sheet that fits best.', schema: {type: string, minLength: 1, maxLength: 200}}
        - {name: answers, in: query, description: 'The answers to the other questions, separated by commas, as in `litres.glass=2500,schedule.glass=every-2`. Default: none.', schema: {type: string, maxLength: 6000}}
        - {$ref: 'common.yaml#/components/parameters/ListRows'}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string, format: binary}
            example: |
              name,fee
              Sofa,40
          application/geo+json:
            schema: {type: string, format: binary}
            example: |
              {"type": "FeatureCollection", "features": [{"type": "Feature", "properties": {"name": "North gate", "material": "glass"}, "geometry": {"type": "Point", "coordinates": [121.4737, 31.2304]}}]}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
            schema: {type: string, format: binary}
          application/vnd.ms-excel:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: What the file changed, or would change.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingImport'}
              example: {added: 1, changed: 0, unchanged: 0, questions: [], reading: {encoding: UTF-8, encodings: [UTF-8], decimalMark: point, headingLine: 1, fields: [name], columns: [], sampleRows: [], skippedCount: 0, skippedRows: []}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `nothing_imported`: no row is usable.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:nothing_imported', title: No row of the file was imported, status: 422, code: nothing_imported}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-slots:
    post:
      tags: [Pickups]
      operationId: openPickupSlot
      summary: Open a pickup slot
      description: Role `operator`. The slot accepts at most `capacity` pickups.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPickupSlot'}
            example: {window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, capacity: 8}
      responses:
        '201':
          description: The new slot.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupSlot'}
              examples:
                shown: {$ref: '#/components/examples/PickupSlot'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/SlotRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Pickups]
      operationId: listPickupSlots
      summary: List upcoming pickup slots, soonest first
      description: Needs no token. Returns at most 200 slots that have not started. `free` may be 0.
      security: []
      responses:
        '200':
          description: The slots.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupSlotList'}
              examples:
                shown: {$ref: '#/components/examples/PickupSlots'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-slots/open-weekly:
    post:
      tags: [Pickups]
      operationId: openWeeklyPickupSlots
      summary: Open slots by a weekly pattern
      description: >-
        Role `operator`. Opens a slot on each of the given weekdays from now until `weeks` weeks from now, in the city's time zone. A slot with the same start and end that exists already, open or closed, is left as it is, so the request can be repeated to extend the pattern.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WeeklyPickupSlots'}
            example: {days: [tue, sat], start: '09:00', end: '13:00', capacity: 8, weeks: 4}
      responses:
        '200':
          description: The slots that this request opened, soonest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupSlotList'}
              examples:
                shown: {$ref: '#/components/examples/PickupSlots'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/WeeklySlotsRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-slots/cancel:
    post:
      tags: [PickupSupport]
      operationId: cancelPickupSlots
      summary: Cancel or move the pickups of a day or of some slots
      description: >-
        Role `operator`. Closes the slots, and moves or cancels all their pickups in one transaction. The residents pay
        nothing for it and are notified. They can change a moved pickup, or cancel it for free, until its new slot
        starts. Unconfirmed pickups are cancelled. With `preview`, nothing changes. Repeating the request has no further
        effect.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SlotCancellation'}
            example: {date: '2026-11-26', remedy: move_to_date, toDate: '2026-11-27', reason: Typhoon warning}
      responses:
        '200':
          description: The slots, and what happens to each pickup.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SlotCancellationResult'}
              example: {slotIds: [01937f3c-0000-7000-8000-00000000bb01], pickups: [{pickupId: 01937f3c-0000-7000-8000-00000000bb02, contact: Lin Xia, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, movedTo: {start: '2026-11-27T01:00:00Z', end: '2026-11-27T05:00:00Z'}, refund: {amount: 0, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409':
          description: >-
            `slot_closed`: a slot with the same hours on `toDate` is closed.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:slot_closed', title: The slot is closed, status: 409, code: slot_closed}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `slots_required`: give either `date` or `slotIds`; `to_date_required`; `slot_unknown`; `slot_too_soon`: a
            slot on `toDate` would have started; `slot_too_far`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:slots_required', title: Give either a date or slots, status: 422, code: slots_required}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-slots/{slotId}:
    parameters:
      - {$ref: '#/components/parameters/SlotId'}
    put:
      tags: [Pickups]
      operationId: editPickupSlot
      summary: Change a slot's capacity, or close or reopen it
      description: >-
        Role `operator`. Booked pickups stay in the slot. A slot's times cannot change.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupSlotEdit'}
            example: {capacity: 8, closed: false}
      responses:
        '200':
          description: The updated resource.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupSlot'}
              examples:
                shown: {$ref: '#/components/examples/PickupSlot'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/SlotEditConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-slots/{slotId}/close:
    parameters:
      - {$ref: '#/components/parameters/SlotId'}
    post:
      tags: [Pickups]
      operationId: closePickupSlot
      summary: Close a pickup slot
      description: >-
        Role `operator`. The slot accepts no new bookings, and held pickups in it cannot be confirmed. Booked pickups stay; `cancelPickupSlots` also moves or cancels them.
      responses:
        '200':
          description: The closed slot.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupSlot'}
              examples:
                shown: {$ref: '#/components/examples/PickupSlot'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-holidays:
    get:
      tags: [PickupHolidays]
      operationId: getPickupHolidays
      summary: Get whether pickup slots follow the holidays
      description: They do by default.
      responses:
        '200':
          description: The choice.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupHolidays'}
              example: {followsHolidays: true, affectedPickups: 0}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [PickupHolidays]
      operationId: setPickupHolidays
      summary: Set whether pickup slots follow the holidays
      description: >-
        Following them closes the holidays' slots, and moves each of their pickups to the next free slot or cancels it.
        Opting out reopens the slots that the holidays closed. Repeating the request changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupHolidaysChoice'}
            example: {followsHolidays: true}
      responses:
        '200':
          description: The choice.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupHolidays'}
              example: {followsHolidays: true, affectedPickups: 0}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409':
          description: '`bookings_affected`: more pickups than `cancelsAtMost` would be cancelled. In `fields`, `bookings_now` has their number, and each `booking` the ID of one of the first 20.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:bookings_affected', title: The request would cancel more pickups than cancelsAtMost, status: 409, code: bookings_affected, fields: [{field: cancelsAtMost, code: bookings_now, message: '1'}]}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/holiday-pickups:
    get:
      tags: [PickupHolidays]
      operationId: listHolidayPickups
      x-complete: true
      summary: List the pickups that new holidays would affect
      description: >-
        The list is empty if the slots do not follow the holidays. It changes nothing.
      parameters:
        - name: dates
          in: query
          required: true
          description: The days that would become holidays, separated by commas.
          schema: {type: string, maxLength: 4100, pattern: '^[0-9,-]+$'}
          example: '2027-01-01,2027-05-01'
      responses:
        '200':
          description: The pickups, earliest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HolidayPickups'}
              example: {items: [{pickupId: 0193a000-0000-7000-8000-000000000001, start: '2027-01-01T09:00:00Z', newStart: '2027-01-04T09:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-quotes:
    post:
      tags: [Pickups]
      operationId: quotePickup
      summary: Get a quote for a pickup
      description: >-
        Needs no token. Returns the price and the credit. The quote is not stored: only `requestPickup` fixes the price.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupWish'}
            example: {items: [{code: fridge, condition: working, quantity: 1}], standing: {floor: 3, lift: true, where: inside, assisted: false}}
      responses:
        '200':
          description: The quote.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupQuote'}
              examples:
                shown: {$ref: '#/components/examples/PickupQuote'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PickupRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups:
    post:
      tags: [Pickups]
      operationId: requestPickup
      summary: Request a pickup and hold its slot
      description: >-
        For the resident, or an agent with the resident's mandate in identity-service. The slot and the price are held
        for ten minutes. `confirmPickup` books the pickup, unless `confirm` has booked it in this request.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPickup'}
            example: {place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, items: [{code: fridge, condition: working, quantity: 1}], slotId: 01937f3c-0000-7000-8000-00000000bb01}
      responses:
        '201':
          description: The pickup. It is `held`, or `booked` if `confirm` succeeded.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPickup'}
              examples:
                shown: {$ref: '#/components/examples/HeldPickup'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/PickupConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PickupRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Pickups]
      operationId: listPickups
      summary: List pickups, newest first
      description: >-
        A resident sees their own pickups. An agent sees those of residents who gave the agent a mandate. An operator
        sees all.
      parameters:
        - {name: state, in: query, description: 'Return only results in this state. Default: all states.', schema: {$ref: '#/components/schemas/PickupState'}}
        - {name: paymentState, in: query, description: 'Return only pickups in this state at the payment provider. With `capture_refused`, the amount due is unpaid. Default: all pickups.', schema: {$ref: '#/components/schemas/PickupPaymentState'}}
        - {name: residentId, in: query, description: 'Return only this resident''s pickups. Default: all pickups that the caller may see.', schema: {type: string, format: uuid}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - {name: from, in: query, description: 'Return only pickups whose slot starts at or after this time. Default: no limit.', schema: {type: string, format: date-time}, example: '2026-11-23T16:00:00Z'}
        - {name: until, in: query, description: 'Return only pickups whose slot starts before this time. Default: no limit.', schema: {type: string, format: date-time}, example: '2026-11-30T16:00:00Z'}
        - {name: open, in: query, description: '`true` for only the pickups that have not ended: `held`, `booked` and `missed`. `false` for the others. Default: both.', schema: {type: boolean}}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupPage'}
              examples:
                shown: {$ref: '#/components/examples/PickupPage'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/search:
    post:
      tags: [PickupSupport]
      operationId: searchPickups
      summary: Search pickups
      description: >-
        Role `operator`. Finds pickups by ID, or by a part of the phone number, contact name or address until these are
        erased. Returns the newest 50. The text is sent in the body to keep it out of access logs.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupSearch'}
            example: {text: '13800138000'}
      responses:
        '200':
          description: The matching pickups.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupPage'}
              examples:
                shown: {$ref: '#/components/examples/PickupPage'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    get:
      tags: [Pickups]
      operationId: getPickup
      summary: Get a pickup
      description: >-
        A resident can read their own pickups, an agent those of residents who gave the agent a mandate, and an operator
        any.
      responses:
        '200':
          description: The pickup.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPickup'}
              examples:
                shown: {$ref: '#/components/examples/BookedPickup'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/confirm:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    post:
      tags: [Pickups]
      operationId: confirmPickup
      summary: Confirm a held pickup
      description: >-
        For the resident or their agent. An agent must choose `at_door`, because only the resident can spend the
        resident's funds. The slot is checked again. `credit` pays immediately from the resident's credit, and `at_door`
        is paid to the crew. If the price is zero, nothing is paid. With `provider`, the payment provider first places a
        hold for the price. Until then, and at most until the slot hold expires, the pickup stays `held` with
        `paymentState` `pending`. It then becomes `booked`, or `cancelled` with the reason `payment_refused`, which
        frees its slot. The payment is captured after the crew's visit. Repeating the request returns the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupConfirmation'}
            example: {payment: credit}
      responses:
        '200':
          description: The confirmed pickup.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPickup'}
              examples:
                shown: {$ref: '#/components/examples/BookedPickup'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ConfirmConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ConfirmRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/checkouts:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    post:
      tags: [PickupCheckouts]
      operationId: createPickupCheckout
      summary: Start paying for a pickup
      description: >-
        Role `resident`. First confirm the pickup with `checkout`. The checkout is `opening` at first. Poll the list until it is
        `open`, and then follow its `action`. Earlier unpaid checkouts are closed.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CheckoutRequest'}
            example: {way: wechat_native}
      responses:
        '201':
          description: The checkout is stored, and the provider is being called.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Checkout'}
              example: {checkoutId: 01937f40-0000-7000-8000-0000000000e1, way: wechat_native, state: opening, amount: {amount: 3000, currency: CNY}, until: '2026-11-24T09:10:00Z', createdAt: '2026-11-24T09:01:00Z', refunds: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: 'common.yaml#/components/responses/CheckoutConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: 'common.yaml#/components/responses/CheckoutRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [PickupCheckouts]
      operationId: listPickupCheckouts
      x-complete: true
      summary: List a pickup's checkouts and refunds
      description: >-
        For all callers who may read the pickup. Returns what is left to pay, and all attempts with their refunds. The request also makes the service
        query the provider about unpaid checkouts.
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CheckoutList'}
              example: {due: {amount: 3000, currency: CNY}, until: '2026-11-24T09:10:00Z', seller: Chenli Community Services, ways: [wechat_native, alipay_page], items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/amend:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    post:
      tags: [Pickups]
      operationId: amendPickup
      summary: Amend a pickup
      description: >-
        For the resident or their agent until `changeableUntil`, and for an operator until the crew's visit. The address
        can always be changed until the visit. Omitted fields do not change. New `items` get today's prices, and raise
        the price by at most the value that they add. A higher price needs `maxPrice`; `preview` returns it. A lower
        price is refunded immediately or, if a payment provider holds the price, reduces the amount captured. An
        operator can choose any open slot that has not ended, and the resident is notified. The resident can change the
        slot alone until `movableUntil`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupAmendment'}
            example: {slotId: 01937f3c-0000-7000-8000-00000000bb01, standing: {floor: 3, lift: true, where: inside, assisted: false}}
      responses:
        '200':
          description: The updated resource.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPickup'}
              examples:
                shown: {$ref: '#/components/examples/BookedPickup'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/AmendConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PickupRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/cancel-terms:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    get:
      tags: [Pickups]
      operationId: getPickupCancelTerms
      summary: Get a pickup's cancellation terms
      description: >-
        Cancellation is free until 24 hours before the slot. From then until the slot starts, it costs half of what was
        paid in advance. A pickup that is paid at the door, or that the city has moved, has no fee. An operator cancels
        for free until the crew's visit.
      responses:
        '200':
          description: The refund and the fee.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CancelTerms'}
              examples:
                shown: {$ref: '#/components/examples/CancelTerms'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/cancel:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    post:
      tags: [Pickups]
      operationId: cancelPickup
      summary: Cancel a pickup
      description: >-
        For the resident, their agent or an operator. Send the `refund` from the cancellation terms. If the terms have
        changed since, the pickup is not cancelled. Repeating the request returns the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupCancellation'}
            example: {refund: {amount: 0, currency: CNY}}
      responses:
        '200':
          description: The cancelled pickup.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPickup'}
              examples:
                shown: {$ref: '#/components/examples/CancelledPickup'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CancelConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/report-missed:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    post:
      tags: [Pickups]
      operationId: reportMissedPickup
      summary: Report a missed pickup
      description: >-
        For the resident, their agent or an operator, within 48 hours after the slot ends. The pickup is planned again
        immediately, with the highest priority. Repeating the request returns the same response.
      responses:
        '200':
          description: The pickup, which is planned again.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPickup'}
              examples:
                shown: {$ref: '#/components/examples/MissedPickup'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/MissedConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/slots:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    get:
      tags: [PickupSupport]
      operationId: listSlotsForPickup
      summary: List the slots that suit a pickup
      description: >-
        For the resident, their agent or an operator. Returns the open slots to which the caller can move the pickup,
        soonest first. For an ended pickup, they are the slots for another visit. In each, a crew can collect the items.
        `free` may be 0.
      responses:
        '200':
          description: The slots.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupSlotList'}
              examples:
                shown: {$ref: '#/components/examples/PickupSlots'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/changes:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    get:
      tags: [PickupSupport]
      operationId: listPickupChanges
      x-complete: true
      summary: List a pickup's changes
      description: >-
        Lists who moved, changed, cancelled, corrected or refunded the pickup, oldest first. For operators, the
        resident and their agent. Only operators get a login in `actor`; for the others it repeats `by`.
      responses:
        '200':
          description: The changes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupChangeList'}
              example: {items: [{changeId: 01937f3c-0000-7000-8000-00000000bb21, kind: moved, by: operator, actor: 01937f3c-0000-7000-8000-0000000000e1, reason: Typhoon warning, previousStart: '2026-11-26T01:00:00Z', at: '2026-11-25T08:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/rebook:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    post:
      tags: [PickupSupport]
      operationId: rebookPickup
      summary: Book another visit for a pickup that has ended
      description: >-
        Role `operator`. Books a new pickup for the items that were not collected, and notifies the resident. What the
        resident has paid for those items counts towards the price, and the rest is paid at the door. A pickup can be
        rebooked once.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupRebooking'}
            example: {slotId: 01937f3c-0000-7000-8000-00000000bb01, reason: The bell was broken}
      responses:
        '201':
          description: The new pickup.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPickup'}
              examples:
                shown: {$ref: '#/components/examples/BookedPickup'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `already_rebooked`; `pickup_not_ended`; `nothing_left_behind`; `address_erased`; `slot_full`; `slot_closed`;
            `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:already_rebooked', title: The pickup was already booked again, status: 409, code: already_rebooked}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PickupRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/refund-previews:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    post:
      tags: [PickupRefunds]
      operationId: previewPickupRefund
      summary: Preview a pickup's refund
      description: >-
        Role `operator`. Returns what `refundPickup` would do with this request, and changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupRefundRequest'}
            example: {items: [{itemId: '1', quantity: 1}], reason: damage, bearer: crew}
      responses:
        '200':
          description: The items that can be refunded, the amount, and who would bear it.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RefundPreview'}
              example: {refundable: {amount: 3000, currency: CNY}, items: [{itemId: '1', name: Sofa, quantity: 1, amount: {amount: 3000, currency: CNY}}], amount: {amount: 3000, currency: CNY}, to: credit, bearer: city, bearers: [{bearer: city, party: city}], shares: [{party: city, amount: {amount: 3000, currency: CNY}}], settlesClaim: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `nothing_to_refund`: the pickup has not ended, nothing was charged, or all of it was refunded.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:nothing_to_refund', title: There is nothing to refund, status: 409, code: nothing_to_refund}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `refund_too_large`; `item_unknown`; `item_refunded`: fewer pieces are left; `bearer_not_possible`: no crew
            visited the pickup; `currency_mismatch`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:refund_too_large', title: The amount exceeds the refundable amount, status: 422, code: refund_too_large}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/refunds:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    post:
      tags: [PickupRefunds]
      operationId: refundPickup
      summary: Refund a pickup
      description: >-
        Role `operator`. Refunds items, an amount or all that is left of a pickup that has ended, and notifies the
        resident. Money that a payment provider took goes back there, in a step that is retried until it takes effect.
        Credit, cash and a refund that the provider refuses go to the resident's credit.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupRefundRequest'}
            example: {items: [{itemId: '1', quantity: 1}], reason: damage, bearer: crew}
      responses:
        '201':
          description: The pickup, with the refund in its `settlement`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPickup'}
              examples:
                shown: {$ref: '#/components/examples/CollectedPickup'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `nothing_to_refund`: the pickup has not ended, nothing was charged, or all of it was refunded.
            `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:nothing_to_refund', title: There is nothing to refund, status: 409, code: nothing_to_refund}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `refund_too_large`; `item_unknown`; `item_refunded`: fewer pieces are left; `bearer_not_possible`: no crew
            visited the pickup; `currency_mismatch`. `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:refund_too_large', title: The amount exceeds the refundable amount, status: 422, code: refund_too_large}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/adjustments:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    post:
      tags: [PickupRefunds]
      operationId: adjustPickup
      summary: Post an adjustment between two parties of a pickup
      description: >-
        Role `operator`. Moves an amount between the city, the crew that visited and the resident's credit
        (`credit:ID`), for a case that no rule covers. It appears in the statements and in the journal. To undo it, post
        the opposite.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewAdjustment'}
            example: {from: city, to: 'crew:01937f3c-0000-7000-8000-00000000bc01', amount: {amount: 1200, currency: CNY}, reason: Parking fee}
      responses:
        '201':
          description: The adjustment.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Adjustment'}
              example: {adjustmentId: 01937f3c-0000-7000-8000-00000000bb21, from: city, to: 'crew:01937f3c-0000-7000-8000-00000000bc01', amount: {amount: 1200, currency: CNY}, reason: Parking fee, postedBy: 01937f3c-0000-7000-8000-0000000000e1, postedAt: '2026-11-26T12:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `adjustment_not_possible`: the pickup has not ended; `credit_insufficient`; `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:adjustment_not_possible', title: There are no accounts to adjust yet, status: 409, code: adjustment_not_possible}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `party_not_involved`: `listPickupAdjustments` does not list the party; `parties_equal`; `currency_mismatch`;
            `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:party_not_involved', title: The party has no part in this, status: 422, code: party_not_involved}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [PickupRefunds]
      operationId: listPickupAdjustments
      x-complete: true
      summary: List the adjustments of a pickup
      description: >-
        Role `operator`. Also lists the pickup's parties.
      responses:
        '200':
          description: The parties and the adjustments.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AdjustmentList'}
              example: {parties: [city, 'crew:01937f3c-0000-7000-8000-00000000bc01'], items: [{adjustmentId: 01937f3c-0000-7000-8000-00000000bb21, from: city, to: 'crew:01937f3c-0000-7000-8000-00000000bc01', amount: {amount: 1200, currency: CNY}, reason: Parking fee, postedBy: 01937f3c-0000-7000-8000-0000000000e1, postedAt: '2026-11-26T12:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/corrections:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    post:
      tags: [CrewCorrections]
      operationId: correctPickupOutcome
      summary: Correct a pickup's outcome
      description: >-
        Role `operator`. Like `correctStop`, and also for a pickup that ended without a crew's report.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutcomeCorrection'}
            example: {outcome: partly, collectedQuantities: [{line: 1, quantity: 1}], reason: Only one mattress stood there}
      responses:
        '200':
          description: The pickup that now holds the outcome.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CorrectedPickup'}
              example: {pickupId: 01937f3c-0000-7000-8000-00000000bb02}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `pickup_not_ended`; `already_rebooked`: a later pickup replaces this one; `stock_insufficient`: the plant no
            longer has the reported weight; `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:pickup_not_ended', title: The pickup has not ended, status: 409, code: pickup_not_ended}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/FinishRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/outcome:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    post:
      tags: [Pickups]
      operationId: recordPickupOutcome
      summary: Record a pickup's outcome
      description: >-
        Role `operator`, on behalf of a crew whose phone is not working. Allowed from 15 minutes before the slot, and
        for `no_access` from the start of the slot. Collected lines are charged and credited; refused lines are not.
        `no_access` costs the full price if the crew came during the slot, and is fully refunded if the crew came later.
        Repeating the same outcome returns the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupOutcomeReport'}
            example: {outcome: collected}
      responses:
        '200':
          description: The outcome is recorded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecyclingPickup'}
              examples:
                shown: {$ref: '#/components/examples/CollectedPickup'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/OutcomeConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/OutcomeRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/plants:
    post:
      tags: [Crews]
      operationId: registerPlant
      summary: Register a disposal plant
      description: Role `operator`. Afterwards, create a client with the party `plant:ID` in identity-service.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPlant'}
            example: {name: North plant, place: {lat: 31.25, lng: 121.48, datum: wgs84}}
      responses:
        '201':
          description: The registered resource.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Plant'}
              examples:
                shown: {$ref: '#/components/examples/Plant'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Crews]
      operationId: listPlants
      x-complete: true
      summary: List disposal plants
      description: Role `crew`, `plant` or `operator`. Sorted by name.
      responses:
        '200':
          description: The plants.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PlantList'}
              examples:
                shown: {$ref: '#/components/examples/Plants'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/plants/{plantId}:
    parameters:
      - {$ref: '#/components/parameters/PlantId'}
    get:
      tags: [Crews]
      operationId: getPlant
      summary: Get a disposal plant
      description: >-
        Role `crew`, `plant` or `operator`.
      responses:
        '200':
          description: The plant.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Plant'}
              examples:
                shown: {$ref: '#/components/examples/Plant'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Crews]
      operationId: editPlant
      summary: Update a disposal plant
      description: >-
        Role `operator`.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPlant'}
            example: {name: North plant, place: {lat: 31.25, lng: 121.48, datum: wgs84}}
      responses:
        '200':
          description: The updated resource.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Plant'}
              examples:
                shown: {$ref: '#/components/examples/Plant'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/plants/{plantId}/retire:
    parameters:
      - {$ref: '#/components/parameters/PlantId'}
    post:
      tags: [Crews]
      operationId: retirePlant
      summary: Retire a disposal plant
      description: >-
        Role `operator`. The plant is no longer listed. The waste it accepted stays on record. Repeating the request
        returns the same response.
      responses:
        '200':
          description: The retired resource.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Plant'}
              examples:
                shown: {$ref: '#/components/examples/Plant'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/PlantInUse'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/crews:
    post:
      tags: [Crews]
      operationId: registerCrew
      summary: Register a crew with its vehicle
      description: >-
        Role `operator`. The crew works from `shiftStart` to `shiftEnd`, which may be on the next day. Its route leads
        from its depot via its plant back to the depot. It loads only what its `materials` and `skills` allow.
        Afterwards, create a client with the party `crew:ID` in identity-service.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewCrew'}
            example: {name: North 1, depot: {lat: 31.25, lng: 121.48, datum: wgs84}, plantId: 01937f3c-0000-7000-8000-00000000bc04, shiftStart: '07:00', shiftEnd: '17:00', breakStart: '11:30', breakMinutes: 45, maxKilograms: 8000, maxLitres: 24000, materials: [paper, plastic], skills: [bulky, appliance, two_persons]}
      responses:
        '201':
          description: The registered resource.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Crew'}
              examples:
                shown: {$ref: '#/components/examples/Crew'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CrewRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Crews]
      operationId: listCrews
      x-complete: true
      summary: List crews
      description: Role `operator`. Sorted by name.
      responses:
        '200':
          description: The crews.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CrewList'}
              examples:
                shown: {$ref: '#/components/examples/Crews'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/crews/{crewId}:
    parameters:
      - {$ref: '#/components/parameters/CrewId'}
    get:
      tags: [Crews]
      operationId: getCrew
      summary: Get a crew
      description: A crew can read itself. An operator can read any crew.
      responses:
        '200':
          description: The crew.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Crew'}
              examples:
                shown: {$ref: '#/components/examples/Crew'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Crews]
      operationId: editCrew
      summary: Update a crew
      description: Role `operator`. Changes the fields given at registration. The crew's route is adjusted to them.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewCrew'}
            example: {name: North 1, depot: {lat: 31.25, lng: 121.48, datum: wgs84}, plantId: 01937f3c-0000-7000-8000-00000000bc04, shiftStart: '07:00', shiftEnd: '17:00', breakStart: '11:30', breakMinutes: 45, maxKilograms: 8000, maxLitres: 24000, materials: [paper, plastic], skills: [bulky, appliance, two_persons]}
      responses:
        '200':
          description: The updated resource.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Crew'}
              examples:
                shown: {$ref: '#/components/examples/Crew'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CrewRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/crews/{crewId}/retire:
    parameters:
      - {$ref: '#/components/parameters/CrewId'}
    post:
      tags: [Crews]
      operationId: retireCrew
      summary: Retire a crew
      description: >-
        Role `operator`. The crew is no longer listed and gets no route. Pickups that no other crew can serve
        (`listCrewDependents`) are cancelled for free, and their residents are notified. Repeating the request returns the same
        response.
      parameters:
        - {name: cancelsAtMost, in: query, description: 'The number of pickups that may be cancelled. Default: 0.', schema: {type: integer, format: int32, minimum: 0, maximum: 100000, default: 0}}
      responses:
        '200':
          description: The retired resource.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Crew'}
              examples:
                shown: {$ref: '#/components/examples/Crew'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CrewAtWork'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/crews/{crewId}/shift/start:
    parameters:
      - {$ref: '#/components/parameters/CrewId'}
    post:
      tags: [Crews]
      operationId: startCrewShift
      summary: Start today's shift
      description: >-
        For the crew or an operator. A crew that has not started 30 minutes after its `shiftStart` gets no route.
        Repeating the request returns the same response.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Deed'}
            example: {happenedAt: '2026-11-23T03:40:00Z'}
      responses:
        '200':
          description: The shift has started.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Crew'}
              examples:
                shown: {$ref: '#/components/examples/Crew'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ShiftConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/HappenedAtRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/crews/{crewId}/shift/end:
    parameters:
      - {$ref: '#/components/parameters/CrewId'}
    post:
      tags: [Crews]
      operationId: endCrewShift
      summary: End today's shift
      description: >-
        For the crew or an operator. The remaining stops of the route are planned again. Repeating the request returns
        the same response.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Deed'}
            example: {happenedAt: '2026-11-23T03:40:00Z'}
      responses:
        '200':
          description: The shift has ended.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Crew'}
              examples:
                shown: {$ref: '#/components/examples/Crew'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ShiftConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/HappenedAtRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/crews/{crewId}/route:
    parameters:
      - {$ref: '#/components/parameters/CrewId'}
    get:
      tags: [Crews]
      operationId: getCrewRoute
      summary: Get a crew's remaining route for today
      description: >-
        A crew can read its own route, and an operator any route. Stops are in driving order, starting with the next
        one.
      responses:
        '200':
          description: The route. It has no stops if the crew has no work.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CrewRoute'}
              examples:
                shown: {$ref: '#/components/examples/CrewRoute'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/crews/{crewId}/shift/suspend:
    parameters:
      - {$ref: '#/components/parameters/CrewId'}
    post:
      tags: [CrewCorrections]
      operationId: suspendCrewShift
      summary: Take a crew off the road
      description: >-
        For the crew or an operator, for example after a breakdown. Today's shift ends at once, and its stops go to
        other crews. The load stays in the crew's custody until it is unloaded or transferred. Reports of earlier
        actions are still accepted. Repeating the request has no further effect.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ShiftSuspension'}
            example: {reason: Flat tyre}
      responses:
        '200':
          description: The crew.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Crew'}
              examples:
                shown: {$ref: '#/components/examples/Crew'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/crews/{crewId}/shift/resume:
    parameters:
      - {$ref: '#/components/parameters/CrewId'}
    post:
      tags: [CrewCorrections]
      operationId: resumeCrewShift
      summary: Resume today's shift
      description: >-
        For the crew or an operator. Continues a shift that was suspended, or ended by mistake. Repeating the request
        has no further effect.
      responses:
        '200':
          description: The crew.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Crew'}
              examples:
                shown: {$ref: '#/components/examples/Crew'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ShiftConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/crews/{crewId}/transfer-load:
    parameters:
      - {$ref: '#/components/parameters/CrewId'}
    post:
      tags: [CrewCorrections]
      operationId: transferCrewLoad
      summary: Transfer a vehicle's load to another crew
      description: >-
        Role `operator`. Records the hand-over of the whole load in the chain of custody.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LoadTransfer'}
            example: {toCrewId: 01937f3c-0000-7000-8000-00000000bc01}
      responses:
        '200':
          description: The load that was transferred.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CrewLoad'}
              example: {kilograms: 86, litres: 240}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `nothing_loaded`; `load_does_not_fit`: the other vehicle has too little room; `load_not_permitted`: the
            other crew may not carry this waste; `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:nothing_loaded', title: Nothing is loaded, status: 409, code: nothing_loaded}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `crew_unknown`: `toCrewId` is not another active crew; `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:crew_unknown', title: No such other crew, status: 422, code: crew_unknown}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/crews/{crewId}/finished-stops:
    parameters:
      - {$ref: '#/components/parameters/CrewId'}
    get:
      tags: [CrewCorrections]
      operationId: listFinishedStops
      x-complete: true
      summary: List a crew's finished stops
      description: >-
        For the crew or an operator. Returns the stops of one shift, latest first.
      parameters:
        - {name: date, in: query, description: 'For operators: the day on which the shift started. Default: the current shift.', schema: {type: string, format: date}, example: '2026-11-23'}
      responses:
        '200':
          description: The stops.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StopList'}
              example: {items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/crews/{crewId}/dependents:
    parameters:
      - {$ref: '#/components/parameters/CrewId'}
    get:
      tags: [CrewCorrections]
      operationId: listCrewDependents
      x-complete: true
      summary: List what depends on a crew
      description: >-
        Role `operator`. Returns the pickups that no other crew can serve, which `retireCrew` would cancel.
      responses:
        '200':
          description: The pickups.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CrewDependents'}
              example: {pickups: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/crews/{crewId}/unload:
    parameters:
      - {$ref: '#/components/parameters/CrewId'}
    post:
      tags: [Crews]
      operationId: unload
      summary: Unload a vehicle at the plant
      description: >-
        For the crew or an operator. Unloads the whole load. Waste that the plant refuses goes to the depot. The vehicle
        is then empty and continues its route.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UnloadReport'}
            example: {refused: [{stream: plastic, weightGrams: 2000, reason: full of food}]}
      responses:
        '200':
          description: The vehicle is unloaded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Unloading'}
              examples:
                shown: {$ref: '#/components/examples/Unloading'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/UnloadConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/UnloadRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/collection-jobs:
    get:
      tags: [Crews]
      operationId: listCollectionJobs
      summary: List collection jobs, newest first
      description: >-
        Role `operator`. There is one job per pickup, and one per point with a bin that is full or will be full within
        12 hours. `unplanned` gives the reason why a job is on no route.
      parameters:
        - {$ref: '#/components/parameters/JobStateFilter'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CollectionJobPage'}
              examples:
                shown: {$ref: '#/components/examples/JobPage'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/collection-day:
    get:
      tags: [CollectionDay]
      operationId: getCollectionDay
      summary: Get today's collection by material
      description: >-
        Role `operator`. Counts the bins that are due or were emptied today, says which need an operator and why, and
        estimates the next seven days.
      responses:
        '200':
          description: The day.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CollectionDay'}
              examples:
                shown: {$ref: '#/components/examples/CollectionDay'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/collection-day/points:
    get:
      tags: [CollectionDay]
      operationId: listDayPoints
      x-complete: true
      summary: List the names and places of all points
      description: Role `operator`. For a map of the day. A retired point is listed as long as it has a job.
      responses:
        '200':
          description: The points.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DayPointList'}
              example: {items: [{pointId: 01937f3c-0000-7000-8000-00000000b101, name: Compound gate, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, materialCodes: [glass]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stops/{stopId}/close-problem:
    parameters:
      - {$ref: '#/components/parameters/StopId'}
    post:
      tags: [CollectionDay]
      operationId: closeBinProblem
      summary: Close a problem that a crew reported at a point
      description: >-
        Role `operator`. It leaves the `problems` of `getCollectionDay`, with earlier reports that say the same about
        those bins. A bin that was not emptied stays due. Repeating the request has no effect.
      responses:
        '204':
          description: The stop has no open problem.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/collection-day/bins:
    get:
      tags: [CollectionDay]
      operationId: listDueBins
      x-complete: true
      summary: List today's bins, the most urgent first
      description: Role `operator`. Each bin that is due now or was emptied today appears once.
      responses:
        '200':
          description: The bins.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DueBinList'}
              examples:
                shown: {$ref: '#/components/examples/DueBinList'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/route-plans:
    post:
      tags: [Crews]
      operationId: planRoutes
      summary: Replan the routes of all crews
      description: >-
        Role `operator`. Planning also runs automatically within 10 seconds of a new job. The stop that a crew is at or
        driving to does not change, nor does its load. If the crew is overdue at that stop, this request gives the stop a
        new `plannedAt`; automatic planning does not.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '201':
          description: The new plan.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RoutePlan'}
              examples:
                shown: {$ref: '#/components/examples/RoutePlan'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/PlanConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stops/{stopId}/arrive:
    parameters:
      - {$ref: '#/components/parameters/StopId'}
    post:
      tags: [Crews]
      operationId: arriveAtStop
      summary: Record arrival at a stop
      description: >-
        For the crew or an operator. At a pickup, allowed from 15 minutes before its slot. Repeating the request returns
        the same response. A `dropped` stop is assigned back to the crew if it arrived before any other crew, for
        example while its app was offline. Its load then counts, and no other crew is sent.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Deed'}
            example: {happenedAt: '2026-11-23T03:40:00Z'}
      responses:
        '200':
          description: The arrival is recorded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StopReceipt'}
              examples:
                shown: {$ref: '#/components/examples/ArrivedStop'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/StopConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/HappenedAtRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stops/{stopId}/corrections:
    parameters:
      - {$ref: '#/components/parameters/StopId'}
    post:
      tags: [CrewCorrections]
      operationId: correctStop
      summary: Correct a stop's report
      description: >-
        For the crew until `correctableUntil`, and for an operator at any time. The chain of custody keeps the wrong
        entries, and gets their reversals and the right ones. The resident is notified, gets back what was charged too
        much, and is never charged more afterwards. A pickup keeps its final state: if it had ended without a
        collection, a new pickup records the collected items.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutcomeCorrection'}
            example: {outcome: partly, collectedQuantities: [{line: 1, quantity: 1}], reason: Only one mattress stood there}
      responses:
        '200':
          description: The corrected stop.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stop'}
              example: {stopId: 01937f3c-0000-7000-8000-00000000bc03, jobId: 01937f3c-0000-7000-8000-00000000bc02, crewId: 01937f3c-0000-7000-8000-00000000bc01, pickupId: 01937f3c-0000-7000-8000-00000000bb02, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, materials: [], plannedAt: '2026-11-23T01:12:00Z', state: finished, outcome: partly, weightGrams: 30000}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `stop_not_finished`; `correction_too_late`: ask an operator; `already_rebooked`: a later pickup replaces
            this one; `stock_insufficient`: the plant no longer has the reported weight; `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:stop_not_finished', title: The stop is not finished, status: 409, code: stop_not_finished}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/FinishRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stops/{stopId}/finish:
    parameters:
      - {$ref: '#/components/parameters/StopId'}
    post:
      tags: [Crews]
      operationId: finishStop
      summary: Finish a stop with an outcome
      description: >-
        For the crew or an operator. At a point, only `collected` ends the job; after any other outcome,
        the job is planned again. At a pickup, every outcome ends the pickup. Repeating the same report returns the
        same response, and `correctStop` changes it. `next` is the crew's next stop.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StopOutcomeReport'}
            example: {outcome: collected, weightGrams: 86000}
      responses:
        '200':
          description: The outcome is recorded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StopReceipt'}
              examples:
                shown: {$ref: '#/components/examples/FinishedStop'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/StopConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/FinishRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/certificate:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    get:
      tags: [Custody]
      operationId: getCertificate
      summary: Get a pickup's custody certificate
      description: >-
        For the resident or an operator. Lists every handover from the door to the plant, each with the hashes of the
        preceding ones.
      responses:
        '200':
          description: The certificate.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Certificate'}
              examples:
                shown: {$ref: '#/components/examples/Certificate'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CertificateConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/certificate/page:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    get:
      tags: [Custody]
      operationId: getCertificatePage
      summary: Get a pickup's custody certificate as a printable page
      description: For the resident or an operator.
      responses:
        '200':
          description: The certificate as a printable page.
          content:
            text/html:
              schema: {type: string}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CertificateConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/plants/{plantId}/custody-entries:
    parameters:
      - {$ref: '#/components/parameters/PlantId'}
    get:
      tags: [Custody]
      operationId: listPlantEntries
      summary: List a plant's custody entries, newest first
      description: Lists handovers to and from the plant. A plant can read its own, and an operator any.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustodyEntryPage'}
              examples:
                shown: {$ref: '#/components/examples/CustodyPage'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/plants/{plantId}/balance:
    parameters:
      - {$ref: '#/components/parameters/PlantId'}
    get:
      tags: [Custody]
      operationId: getPlantBalance
      summary: Get a plant's mass balance
      description: >-
        A plant can read its own balance, and an operator any. The weight that came in equals the weight passed on, in
        stock and refused. `balanced` is true if the ledger and the stock agree.
      responses:
        '200':
          description: The balance.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PlantBalance'}
              examples:
                shown: {$ref: '#/components/examples/PlantBalance'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/custody-entries:
    post:
      tags: [Custody]
      operationId: recordHandOver
      summary: Record a handover
      description: >-
        A plant can hand over its own stock. An operator can also hand over a depot's stock. Collection and unloading by
        a crew are recorded automatically.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewHandOver'}
            example: {giverKind: plant, giverId: 01937f3c-0000-7000-8000-00000000bc04, takerKind: processor, takerId: 01937f3c-0000-7000-8000-00000000bd09, stream: appliance, acceptedGrams: 65000, refusedGrams: 0, place: {lat: 31.25, lng: 121.48, datum: wgs84}}
      responses:
        '201':
          description: The custody entry. It can never be changed.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CustodyEntry'}
              examples:
                shown: {$ref: '#/components/examples/CustodyEntry'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/HandOverConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/HandOverRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/city-figures:
    get:
      tags: [Figures]
      operationId: getCityFigures
      summary: Get the city's recycling statistics
      description: Any token. Days are in the city's time zone. Overflow data covers only the last 35 days.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
      responses:
        '200':
          description: The statistics.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CityFigures'}
              examples:
                shown: {$ref: '#/components/examples/CityFigures'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '422': {$ref: '#/components/responses/PeriodRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/open-data/recycling.csv:
    get:
      tags: [Figures]
      operationId: getFiguresCsv
      summary: Download the city's recycling statistics as CSV
      description: No token is required.
      security: []
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
      responses:
        '200':
          description: CSV (RFC 4180) with a header row.
          content:
            text/csv:
              schema: {type: string}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '422': {$ref: '#/components/responses/PeriodRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/open-data/recycling-points.geojson:
    get:
      tags: [Figures]
      operationId: getPointsGeoJson
      summary: Download the recycling points as GeoJSON
      description: >-
        No token is required. The format is RFC 7946. A stream whose last reading is older than 30 minutes is `unknown`.
      security: []
      responses:
        '200':
          description: A feature for each point.
          content:
            application/geo+json:
              schema: {type: object}
              example: {type: FeatureCollection, features: [{type: Feature, id: 01937f3c-0000-7000-8000-00000000b101, geometry: {type: Point, coordinates: [121.4737, 31.2304]}, properties: {name: Compound gate, plastic: 62.5, paper: unknown}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/recycling-accounts:
    get:
      tags: [RecyclingAccounts]
      operationId: listRecyclingAccounts
      summary: List unsettled recycling accounts
      description: >-
        Lists the accounts that have a balance or hold cash, by name. For operators. Residents' credit is not listed.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of accounts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LedgerAccountPage'}
              example: {items: [{party: 'crew:01937f3c-0000-7000-8000-0000000000c2', settlesWith: city, balance: {amount: -1780, currency: CNY}, cashHeld: {amount: 1780, currency: CNY}, payable: {amount: 0, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/recycling-accounts/{party}:
    get:
      tags: [RecyclingAccounts]
      operationId: getRecyclingAccount
      summary: Get a recycling account's balance
      description: A crew reads its own account. An operator reads all.
      parameters:
        - {$ref: '#/components/parameters/AccountParty'}
      responses:
        '200':
          description: The account.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LedgerAccount'}
              example: {party: 'crew:01937f3c-0000-7000-8000-0000000000c2', settlesWith: city, balance: {amount: -1780, currency: CNY}, cashHeld: {amount: 1780, currency: CNY}, payable: {amount: 0, currency: CNY}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/recycling-accounts/{party}/statement:
    get:
      tags: [RecyclingAccounts]
      operationId: getRecyclingAccountStatement
      summary: Get a recycling account's statement for a range of days
      description: >-
        Has one line per pickup that changed the account, and one per transfer, newest first. A line sums the pickup's entries within the range. On every
        page, the totals cover the whole range.
      parameters:
        - {$ref: '#/components/parameters/AccountParty'}
        - {$ref: '#/components/parameters/StatementFrom'}
        - {$ref: '#/components/parameters/StatementTo'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: The statement.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LedgerStatement'}
              example: {party: 'crew:01937f3c-0000-7000-8000-000000000001', from: '2026-11-23', to: '2026-11-29', zone: Asia/Shanghai, currency: CNY, opening: {amount: 0, currency: CNY}, closing: {amount: -1780, currency: CNY}, totals: {orders: 1, refunds: 0, earned: {amount: 0, currency: CNY}, amounts: {cash: -1780}}, days: [{day: '2026-11-23', totals: {orders: 1, refunds: 0, earned: {amount: 0, currency: CNY}, amounts: {cash: -1780}}}], lines: [{reference: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, day: '2026-11-23', at: '2026-11-23T10:12:00Z', kind: pickup_paid_at_door, amounts: {cash: -1780}, net: {amount: -1780, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '422':
          description: >-
            `range_not_possible`: `to` is before `from`, or the range has more than 366 days.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                range_not_possible:
                  value: {type: 'urn:yike:problem:range_not_possible', title: The range must have 1 to 366 days, status: 422, code: range_not_possible}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/recycling-accounts/{party}/statement-export:
    get:
      tags: [RecyclingAccountExports]
      operationId: exportRecyclingAccountStatement
      summary: Export a recycling account's statement as CSV
      description: >-
        Has the lines of `getRecyclingAccountStatement`, with one column per code. Amounts are in major units with a decimal point, and times are in the statement's time
        zone. The encoding is UTF-8 with a byte order mark.
      parameters:
        - {$ref: '#/components/parameters/AccountParty'}
        - {$ref: '#/components/parameters/StatementFrom'}
        - {$ref: '#/components/parameters/StatementTo'}
      responses:
        '200':
          description: The CSV file.
          content:
            text/csv:
              schema: {type: string}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '422':
          description: >-
            `range_not_possible`: `to` is before `from`, or the range has more than 366 days.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                range_not_possible:
                  value: {type: 'urn:yike:problem:range_not_possible', title: The range must have 1 to 366 days, status: 422, code: range_not_possible}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/recycling-transfers/{transferId}/reversal:
    post:
      tags: [RecyclingAccounts]
      operationId: reverseRecyclingTransfer
      summary: Reverse a transfer of a recycling account
      description: >-
        Books the opposite amount today, for a transfer that was recorded by mistake. The transfer stays listed, and its reference can be recorded
        again. Only an operator reverses transfers.
      parameters:
        - name: transferId
          in: path
          required: true
          description: The transfer.
          schema: {type: string, format: uuid}
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TransferReversal'}
            example: {reason: Wrong amount}
      responses:
        '200':
          description: The reversed transfer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LedgerTransfer'}
              example: {transferId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a, party: 'crew:01937f3c-0000-7000-8000-000000000001', kind: payout, amount: {amount: 1780, currency: CNY}, reference: BANK-20261124-17, day: '2026-11-24', recordedAt: '2026-11-24T02:00:00Z', reversedAt: '2026-11-24T02:05:00Z', reversalReason: Wrong amount}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`transfer_reversed`: the transfer is already reversed. `idempotency_key_in_progress`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                transfer_reversed:
                  value: {type: 'urn:yike:problem:transfer_reversed', title: The transfer is already reversed, status: 409, code: transfer_reversed}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                idempotency_key_reused:
                  value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/recycling-transfers:
    post:
      tags: [RecyclingAccounts]
      operationId: recordRecyclingTransfer
      summary: Record a transfer of a recycling account
      description: >-
        Records money that has changed hands; Yike moves none. Only an operator records transfers. The amount cannot exceed
        what is due, and a reference is accepted once per party and kind.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewLedgerTransfer'}
            example: {party: 'crew:01937f3c-0000-7000-8000-000000000001', kind: cash_hand_in, amount: {amount: 1780, currency: CNY}, reference: BANK-20261124-17}
      responses:
        '201':
          description: The transfer is recorded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LedgerTransfer'}
              example: {transferId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a, party: 'crew:01937f3c-0000-7000-8000-000000000001', kind: cash_hand_in, amount: {amount: 1780, currency: CNY}, reference: BANK-20261124-17, day: '2026-11-24', recordedAt: '2026-11-24T02:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `transfer_recorded`: the party already has a transfer of this kind with this reference. `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                transfer_recorded:
                  value: {type: 'urn:yike:problem:transfer_recorded', title: A transfer with this reference is already recorded, status: 409, code: transfer_recorded}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `amount_not_due`: the amount exceeds `payable` for a payout, `cashHeld` for cash, or the debt for a payment. `reference_required`. `currency_mismatch`. `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                amount_not_due:
                  value: {type: 'urn:yike:problem:amount_not_due', title: The amount exceeds what is due, status: 422, code: amount_not_due}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [RecyclingAccounts]
      operationId: listRecyclingTransfers
      summary: List transfers of recycling accounts
      description: Newest first. The rules of access are those of `getRecyclingAccount`.
      parameters:
        - name: party
          in: query
          required: false
          description: "Only this party's transfers. Default: all for an operator, otherwise the caller's own."
          schema: {$ref: '#/components/schemas/LedgerParty'}
        - name: kind
          in: query
          required: false
          description: 'Only transfers of this kind. Default: all.'
          schema: {$ref: '#/components/schemas/LedgerTransferKind'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of transfers.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LedgerTransferPage'}
              example: {items: [{transferId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a, party: 'crew:01937f3c-0000-7000-8000-000000000001', kind: cash_hand_in, amount: {amount: 1780, currency: CNY}, reference: BANK-20261124-17, day: '2026-11-24', recordedAt: '2026-11-24T02:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

components:
  headers:
    ETag:
      description: Version of the representation, for `If-Match`.
      schema: {type: string}
      example: '"7"'
  parameters:
    BinId: {name: binId, in: path, required: true, description: ID of the bin., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000b151}
    AccountParty:
      name: party
      in: path
      required: true
      description: The party or internal account.
      schema: {$ref: '#/components/schemas/LedgerParty'}
      example: crew:01937f3c-0000-7000-8000-000000000001
    StatementFrom:
      name: from
      in: query
      required: true
      description: The first day, in the statement's time zone.
      schema: {type: string, format: date}
      example: '2026-11-23'
    StatementTo:
      name: to
      in: query
      required: true
      description: The last day. The range can have at most 366 days.
      schema: {type: string, format: date}
      example: '2026-11-29'
    PlantId: {name: plantId, in: path, required: true, description: The plant., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000bc04}
    From: {name: from, in: query, required: true, description: 'First day of the period, in the city''s time zone.', schema: {type: string, format: date}, example: '2026-11-01'}
    To: {name: to, in: query, required: true, description: 'Last day of the period, at most 366 days after the first.', schema: {type: string, format: date}, example: '2026-11-23'}
    CrewId: {name: crewId, in: path, required: true, description: The crew., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000bc01}
    StopId: {name: stopId, in: path, required: true, description: The stop., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000bc03}
    JobStateFilter: {name: state, in: query, description: 'Return only results in this state. Default: all states.', schema: {$ref: '#/components/schemas/CollectionJobState'}}
    PickupId: {name: pickupId, in: path, required: true, description: The pickup., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000bb02}
    SlotId: {name: slotId, in: path, required: true, description: The slot., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000bb01}
    ItemCode: {name: itemCode, in: path, required: true, description: The item's code., schema: {type: string, minLength: 2, maxLength: 40, pattern: '^[a-z][a-z0-9-]{1,39}$'}, example: fridge}
    PointId: {name: pointId, in: path, required: true, description: The point., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000b101}
    DeviceId: {name: deviceId, in: path, required: true, description: The device., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000b201}
    SensorNetworkId: {name: networkId, in: path, required: true, description: The sensor network., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000bd01}
    DropOffId: {name: dropOffId, in: path, required: true, description: The drop-off., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000b301}
    WeighInId: {name: weighInId, in: path, required: true, description: The weigh-in., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000b401}
    ResidentId: {name: residentId, in: path, required: true, description: The resident., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000b501}
  responses:
    Stale:
      description: The resource has changed since it was read (`stale`). Read it again.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:stale', title: The resource has changed since it was read, status: 412, code: stale}
    PlantInUse:
      description: '`plant_in_use`: crews still unload at the plant.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:plant_in_use', title: Crews still unload at the plant, status: 409, code: plant_in_use}
    CrewAtWork:
      description: '`shift_under_way`: the crew''s shift is in progress; `crew_loaded`: the crew has not unloaded; `bookings_affected`: more pickups than `cancelsAtMost` would be cancelled. In `fields`, `bookings_now` has their number, and each `booking` the ID of one of the first 20.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:shift_under_way', title: "The crew's shift is in progress", status: 409, code: shift_under_way}
    HoursRefused:
      description: '`hours_overlap`: two opening periods overlap.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:hours_overlap', title: 'Opening hours overlap', status: 422, code: hours_overlap}
    HappenedAtRefused:
      description: >-
        `happened_at_invalid`: the time is in the future, more than 24 hours ago, or before the previous action.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:happened_at_invalid', title: The reported time is not valid, status: 422, code: happened_at_invalid, fields: [{field: 'happenedAt', code: happened_at_invalid}]}
    CertificateConflict:
      description: '`pickup_not_collected`: the pickup has not been collected, so it has no certificate.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:pickup_not_collected', title: The pickup has not been collected, status: 409, code: pickup_not_collected}
    HandOverConflict:
      description: '`stock_insufficient`: the giver has too little stock; `idempotency_key_in_progress`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:stock_insufficient', title: The giver has too little stock, status: 409, code: stock_insufficient}
    UnloadRefused:
      description: >-
        `more_than_loaded`: the refused weight exceeds the load; `plant_unknown`; `stream_twice`; `happened_at_invalid`;
        `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:more_than_loaded', title: The refused weight exceeds the load, status: 422, code: more_than_loaded, fields: [{field: 'refused[0].weightGrams', code: more_than_loaded}]}
    HandOverRefused:
      description: >-
        `reason_required`: a refusal needs a reason; `nothing_handed_over`; `giver_unknown`; `taker_unknown`;
        `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:nothing_handed_over', title: The handover has no weight, status: 422, code: nothing_handed_over, fields: [{field: 'acceptedGrams', code: nothing_handed_over}]}
    PeriodRefused:
      description: '`period_refused`: the period ends before it starts, or is longer than 366 days.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:period_refused', title: 'The period ends before it begins, or is longer than 366 days', status: 422, code: period_refused, fields: [{field: 'to', code: period_refused}]}
    CrewRefused:
      description: >-
        `shift_ends_first`: the shift ends before it starts, or ends on the next day after more than 16 hours;
        `break_outside_shift`; `break_incomplete`: `breakStart` and `breakMinutes` must be given together;
        `material_code_unknown`: a code is not that of a material in the crew's families;
        `plant_unknown`; `nothing_loaded`: the crew has neither materials nor skills for pickup items;
        `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:shift_ends_first', title: 'The shift ends before it begins', status: 422, code: shift_ends_first, fields: [{field: 'shiftEnd', code: shift_ends_first}]}
    ShiftConflict:
      description: >-
        `shift_ended`: today's shift has ended; `shift_not_started`; `crew_retired`; `stop_under_way`: finish the
        current stop first; `crew_loaded`: unload first.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:shift_ended', title: 'The shift has ended', status: 409, code: shift_ended}
    UnloadConflict:
      description: '`nothing_loaded`; `stop_under_way`: finish the current stop first; `idempotency_key_in_progress`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:nothing_loaded', title: 'Nothing is loaded', status: 409, code: nothing_loaded}
    PlanConflict:
      description: '`planning_under_way`: route planning is already in progress; `idempotency_key_in_progress`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:planning_under_way', title: Route planning is already in progress, status: 409, code: planning_under_way}
    StopConflict:
      description: >-
        `stop_finished`: the stop was finished with another report (see `correctStop`), or
        was removed from the crew's route and needs no
        action; `crew_elsewhere`: the crew is at another stop; `shift_not_started`; `stop_not_arrived`; `too_early`: the
        pickup's slot has not started; `pickup_not_booked`: the pickup was cancelled, so continue to the next stop.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:stop_finished', title: The stop is already finished, status: 409, code: stop_finished}
    FinishRefused:
      description: >-
        `weight_required`: the weight collected at a point is missing; `reason_required` and `photo_required`: an
        incomplete or failed collection needs a reason and a photo; `lines_required`, `line_unknown`,
        `lines_all_refused`: the list of refused pickup lines is invalid;
        `quantity_too_large`: more items than were booked; `quantities_need_partly`; `item_unknown`, `too_many_items`: an
        extra item is invalid; `cash_invalid`: the cash is negative, above the price or in another currency;
        `weight_exceeds_vehicle`: the vehicle cannot carry it; `weight_exceeds_bins`: the bins cannot hold it;
        `happened_at_invalid`: the time is before the
        arrival, in the future, or more than 24 hours ago.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:weight_required', title: The collected weight is required, status: 422, code: weight_required, fields: [{field: 'weightGrams', code: weight_required}]}
    ItemRefused:
      description: >-
        `terms_twice`: a condition has two sets of terms; `price_and_credit`: an item can have a price or a credit, but
        not both; `amount_negative`; `currency_unknown`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:price_and_credit', title: An item cannot have both a price and a credit, status: 422, code: price_and_credit, fields: [{field: 'terms[0].credit', code: price_and_credit}]}
    SlotRefused:
      description: >-
        `slot_in_past`; `slot_too_short`: the slot ends before it starts, or lasts less than 30 minutes or more than 24
        hours; `slot_too_far`: the slot is more than 90 days ahead; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:slot_in_past', title: The slot must start in the future, status: 422, code: slot_in_past, fields: [{field: 'window.start', code: slot_in_past}]}
    WeeklySlotsRefused:
      description: >-
        `slot_too_short`: a slot lasts less than 30 minutes; `slot_too_far`: the last slot is further ahead than the city allows (90 days by default). No slot is opened.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:slot_too_short', title: The slot must last 30 minutes to 24 hours, status: 422, code: slot_too_short, fields: [{field: 'end', code: slot_too_short}]}
    SlotEditConflict:
      description: >-
        `capacity_below_booked`: the slot has more pickups than the new capacity.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:capacity_below_booked', title: The slot has more pickups than the new capacity, status: 409, code: capacity_below_booked}
    PickupRefused:
      description: >-
        `item_unknown`: the catalogue does not have the item, or not in this condition; `too_many_items`: the pickup has
        more than 20 items in total; `slot_unknown`; `slot_too_soon`: the slot starts within two hours or has started;
        `resident_required`: the token does not belong to exactly one resident, and the request names none;
        `mandate_required`: the caller has no mandate from the named resident; `nothing_to_change`;
        `place_out_of_reach`: no crew's depot is near enough; `no_crew_for_items`: no crew has the skills;
        `pickup_too_large`: no vehicle can carry all items; `no_crew_in_slot`: no suitable crew works during the slot;
        `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:item_unknown', title: 'The catalogue has no such item', status: 422, code: item_unknown, fields: [{field: 'items[0].code', code: item_unknown}]}
    PickupConflict:
      description: >-
        `slot_full`; `slot_closed`; `too_many_pickups`: the resident already has three pickups in progress;
        `resident_forgotten`; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:slot_full', title: 'The slot is full', status: 409, code: slot_full}
    ConfirmRefused:
      description: >-
        `payment_method_not_offered`: no payment provider is configured, or an agent tried to spend the resident's
        funds; `token_required`: the payment token for the provider is missing.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:token_required', title: A payment token is required, status: 422, code: token_required, fields: [{field: token, code: token_required}]}
    ConfirmConflict:
      description: >-
        `hold_expired`: the slot hold has expired; `slot_closed`; `slot_too_soon`; `credit_insufficient`: the resident's
        credit is less than the price; `payment_under_way`: a payment hold has already been requested from the provider;
        `pickup_ended`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:hold_expired', title: The slot hold has expired, status: 409, code: hold_expired}
    AmendConflict:
      description: >-
        `amend_too_late`: the slot starts within 24 hours; `price_rises`: the price would rise above
        `maxPrice`; `slot_full`; `slot_closed`; `pickup_not_booked`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:amend_too_late', title: The pickup can no longer be changed, status: 409, code: amend_too_late}
    CancelConflict:
      description: >-
        `terms_changed`: the refund differs from the one in the request; `pickup_not_cancellable`: the slot has started,
        or the pickup has ended.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:terms_changed', title: The cancellation terms have changed, status: 409, code: terms_changed}
    MissedConflict:
      description: >-
        `slot_not_over`; `report_too_late`: the slot ended more than 48 hours ago; `crew_was_there`: the crew has
        already reported an outcome; `pickup_not_booked`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:slot_not_over', title: 'The slot is not over yet', status: 409, code: slot_not_over}
    OutcomeConflict:
      description: >-
        `too_early`: the slot has not started; `pickup_not_booked`: the pickup is not booked, or has ended with another
        outcome.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:pickup_not_booked', title: The pickup is not booked or has already ended, status: 409, code: pickup_not_booked}
    OutcomeRefused:
      description: >-
        `reason_required`: an incomplete or failed collection needs a reason; `line_unknown`; `lines_required`: the
        refused lines are missing; `lines_all_refused`: if all lines are refused, use the outcome `refused`;
        `quantity_too_large`: more items than were booked; `quantities_need_partly`; `item_unknown`, `too_many_items`: an
        extra item is invalid; `cash_invalid`: the cash is negative, above the price or in another currency;
        `happened_at_invalid`: the time is in the future, or more than 24 hours ago.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:reason_required', title: A reason is required, status: 422, code: reason_required, fields: [{field: 'reason', code: reason_required}]}
    KeyInProgress:
      description: The first request with this idempotency key is still in progress (`idempotency_key_in_progress`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress}
    KeyReused:
      description: The idempotency key was already used for a different request (`idempotency_key_reused`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}
    PointRefused:
      description: >-
        `material_twice`: `streams` lists a family twice; `material_code_unknown`; `too_many_bins`; `hours_overlap`: two opening periods of a day
        overlap, or one ends before it starts; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:material_twice', title: A material is listed twice, status: 422, code: material_twice, fields: [{field: 'streams[1].material', code: material_twice}]}
    SensorSecretWrong:
      description: '`sensor_secret_wrong`: the secret is wrong, or the network does not exist.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:sensor_secret_wrong', title: The secret is not valid for this sensor network, status: 401, code: sensor_secret_wrong}
    DeviceRefused:
      description: >-
        `material_unknown`: the point has no bin for the material; `sensor_network_unknown`: the network does not exist;
        `sensor_in_use`: the sensor is connected to another bin; `sensor_distances_invalid`: only one distance is given,
        or the empty distance is not the greater one; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:material_unknown', title: The point does not accept this material, status: 422, code: material_unknown, fields: [{field: 'material', code: material_unknown}]}
    DeviceRetired:
      description: '`device_retired`: the device was retired or replaced.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:device_retired', title: The device is retired, status: 409, code: device_retired}
    ReadingsRefused:
      description: >-
        All readings were rejected (`readings_refused`). An impossible value rejects a reading only if it has no other.
        Each field has its own code: `fill_out_of_range` (0 to 100),
        `weight_negative`, `temperature_out_of_range` (-60 to 300), `tilt_out_of_range` (0 to 180),
        `battery_out_of_range` (0 to 100), `measured_too_long_ago` (30 days), `measured_in_future`, `nothing_measured`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:readings_refused', title: All readings were rejected, status: 422, code: readings_refused}
    DropOffConflict:
      description: >-
        `drop_off_under_way`: the resident has another drop-off in progress; `point_closed`: the point is outside its
        opening hours; `bin_without_device`; `material_not_priced`; `resident_forgotten`; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:drop_off_under_way', title: Another drop-off is in progress, status: 409, code: drop_off_under_way}
    DropOffRefused:
      description: >-
        `point_unknown`; `material_unknown`: the point does not accept the material; `resident_required`: the token does
        not belong to exactly one resident; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:point_unknown', title: No such point, status: 422, code: point_unknown, fields: [{field: 'pointId', code: point_unknown}]}
    CodeLocked:
      description: >-
        `code_locked`: the bin is locked for up to ten minutes after too many wrong codes; `device_retired`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:code_locked', title: Too many wrong codes, status: 409, code: code_locked}
    WrongCode:
      description: >-
        `wrong_code`: the code is not for this bin, was used, or has expired. The attempt counts towards the lockout.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:wrong_code', title: The code is not valid for this bin, status: 422, code: wrong_code, fields: [{field: 'code', code: wrong_code}]}
    WeighInConflict:
      description: >-
        `drop_off_not_opened`: no code was entered; `drop_off_weighed`: the drop-off already has a weigh-in;
        `device_retired`; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:drop_off_weighed', title: The drop-off already has a weigh-in, status: 409, code: drop_off_weighed}
    WeighInRefused:
      description: >-
        `drop_off_unknown`: this bin has no such drop-off; `weighed_too_early`: the time is before the bin was opened;
        `weighed_in_future`; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:weighed_in_future', title: The weigh-in time is in the future, status: 422, code: weighed_in_future, fields: [{field: 'weighedAt', code: weighed_in_future}]}
    CorrectionConflict:
      description: >-
        `weigh_in_held`: review the weigh-in first; `weigh_in_refused`: nothing was credited; `credit_spent`: the credit
        to be reversed has been spent; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:credit_spent', title: The credit has already been spent, status: 409, code: credit_spent}
    ReviewConflict:
      description: >-
        `weigh_in_not_held`: the weigh-in was never held; `weigh_in_reviewed`: the weigh-in was already reviewed with
        another decision.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:weigh_in_reviewed', title: The weigh-in was already reviewed, status: 409, code: weigh_in_reviewed}
    PriceRefused:
      description: >-
        `valid_from_past`; `valid_from_not_last`: a later price is already scheduled; `price_negative`;
        `price_too_high`; `currency_unknown`; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:valid_from_past', title: The price must start in the future, status: 422, code: valid_from_past, fields: [{field: 'validFrom', code: valid_from_past}]}
  examples:
    Certificate: {value: {pickupId: 01937f3c-0000-7000-8000-00000000bb02, residentId: 01937f3c-0000-7000-8000-00000000b501, atPlant: true, entries: [{entryId: 01937f3c-0000-7000-8000-00000000bd01, giver: 'resident:01937f3c-0000-7000-8000-00000000b501', taker: 'crew:01937f3c-0000-7000-8000-00000000bc01', stream: appliance, item: 1 × Refrigerator, pickupId: 01937f3c-0000-7000-8000-00000000bb02, acceptedGrams: 65000, refusedGrams: 0, place: {lat: 31.25, lng: 121.48, datum: wgs84}, at: '2026-11-26T03:00:00Z', parents: [], hash: 5f70bf18a086007016e948b04aed3b82103a36bea41755b6cddfaf10ace3c6ef}, {entryId: 01937f3c-0000-7000-8000-00000000bd02, giver: 'crew:01937f3c-0000-7000-8000-00000000bc01', taker: 'plant:01937f3c-0000-7000-8000-00000000bc04', stream: appliance, acceptedGrams: 65000, refusedGrams: 0, place: {lat: 31.25, lng: 121.48, datum: wgs84}, at: '2026-11-26T06:00:00Z', parents: [{entryId: 01937f3c-0000-7000-8000-00000000bd01, hash: 5f70bf18a086007016e948b04aed3b82103a36bea41755b6cddfaf10ace3c6ef}], hash: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08}]}}
    CustodyEntry: {value: {entryId: 01937f3c-0000-7000-8000-00000000bd02, giver: 'crew:01937f3c-0000-7000-8000-00000000bc01', taker: 'plant:01937f3c-0000-7000-8000-00000000bc04', stream: appliance, acceptedGrams: 65000, refusedGrams: 0, place: {lat: 31.25, lng: 121.48, datum: wgs84}, at: '2026-11-26T06:00:00Z', parents: [{entryId: 01937f3c-0000-7000-8000-00000000bd01, hash: 5f70bf18a086007016e948b04aed3b82103a36bea41755b6cddfaf10ace3c6ef}], hash: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08}}
    CustodyPage: {value: {items: [{entryId: 01937f3c-0000-7000-8000-00000000bd02, giver: 'crew:01937f3c-0000-7000-8000-00000000bc01', taker: 'plant:01937f3c-0000-7000-8000-00000000bc04', stream: appliance, acceptedGrams: 65000, refusedGrams: 0, place: {lat: 31.25, lng: 121.48, datum: wgs84}, at: '2026-11-26T06:00:00Z', parents: [{entryId: 01937f3c-0000-7000-8000-00000000bd01, hash: 5f70bf18a086007016e948b04aed3b82103a36bea41755b6cddfaf10ace3c6ef}], hash: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08}]}}
    PlantBalance: {value: {plantId: 01937f3c-0000-7000-8000-00000000bc04, streams: [{stream: appliance, inGrams: 65000, outGrams: 0, stockGrams: 65000, refusedGrams: 0, balanced: true}]}}
    CityFigures: {value: {from: '2026-11-01', to: '2026-11-23', collected: [{stream: plastic, kilograms: 1840}], overflowHours: 12.5, kilometres: 214, kilometresPerTonne: 116.3, firstTimeRate: 0.97, residents: 311, participationRate: 0.21}}
    Plant: {value: {plantId: 01937f3c-0000-7000-8000-00000000bc04, name: North plant, place: {lat: 31.25, lng: 121.48, datum: wgs84}}}
    Plants: {value: {items: [{plantId: 01937f3c-0000-7000-8000-00000000bc04, name: North plant, place: {lat: 31.25, lng: 121.48, datum: wgs84}}]}}
    Crew: {value: {crewId: 01937f3c-0000-7000-8000-00000000bc01, name: North 1, depot: {lat: 31.25, lng: 121.48, datum: wgs84}, plantId: 01937f3c-0000-7000-8000-00000000bc04, shiftStart: '07:00', shiftEnd: '17:00', breakStart: '11:30', breakMinutes: 45, maxKilograms: 8000, maxLitres: 24000, materials: [paper, plastic], skills: [bulky, appliance, two_persons], shift: started}}
    Crews: {value: {items: [{crewId: 01937f3c-0000-7000-8000-00000000bc01, name: North 1, depot: {lat: 31.25, lng: 121.48, datum: wgs84}, plantId: 01937f3c-0000-7000-8000-00000000bc04, shiftStart: '07:00', shiftEnd: '17:00', breakStart: '11:30', breakMinutes: 45, maxKilograms: 8000, maxLitres: 24000, materials: [paper, plastic], skills: [bulky, appliance, two_persons], shift: started}]}}
    CrewRoute: {value: {crewId: 01937f3c-0000-7000-8000-00000000bc01, metres: 8200, load: {kilograms: 0, litres: 0}, stops: [{stopId: 01937f3c-0000-7000-8000-00000000bc03, jobId: 01937f3c-0000-7000-8000-00000000bc02, crewId: 01937f3c-0000-7000-8000-00000000bc01, pointId: 01937f3c-0000-7000-8000-00000000b101, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, materials: [plastic], plannedAt: '2026-11-23T01:12:00Z', state: planned}]}}
    RoutePlan: {value: {routes: [{crewId: 01937f3c-0000-7000-8000-00000000bc01, metres: 8200, load: {kilograms: 0, litres: 0}, stops: [{stopId: 01937f3c-0000-7000-8000-00000000bc03, jobId: 01937f3c-0000-7000-8000-00000000bc02, crewId: 01937f3c-0000-7000-8000-00000000bc01, pointId: 01937f3c-0000-7000-8000-00000000b101, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, materials: [plastic], plannedAt: '2026-11-23T01:12:00Z', state: planned}]}], unplanned: [{jobId: 01937f3c-0000-7000-8000-00000000bc05, why: no_time_left}]}}
    CollectionDay: {value: {date: '2026-11-24', points: 579, emptiedGrams: 4700000, materials: [{materialCode: glass, material: glass, bins: 579, emptied: 9, onRoute: 11, laterToday: 12, unplanned: 17, crews: 2, crewsOnShift: 1, issues: [{reason: will_not_fit, bins: 17, since: '2026-11-24T00:00:00Z', workMinutes: 240}], lastVisitAt: '2026-11-24T14:20:00Z'}], nextDays: [{date: '2026-11-25', bins: 48, beyondCapacity: 0, isHoliday: false}], unplannedPickups: []}}
    DueBinList: {value: {items: [{binId: 01937f3c-0000-7000-8000-00000000b111, pointId: 01937f3c-0000-7000-8000-00000000b101, materialCode: glass, state: on_route, cause: scheduled, raisedAt: '2026-11-23T00:00:00Z', lateSince: '2026-11-23', crewId: 01937f3c-0000-7000-8000-00000000bb01, visitAt: '2026-11-24T10:55:00Z'}]}}
    JobPage: {value: {items: [{jobId: 01937f3c-0000-7000-8000-00000000bc02, pointId: 01937f3c-0000-7000-8000-00000000b101, state: open, urgency: 10, bins: [{material: plastic, cause: full}], raisedAt: '2026-11-23T00:00:00Z'}]}}
    ArrivedStop: {value: {stop: {stopId: 01937f3c-0000-7000-8000-00000000bc03, jobId: 01937f3c-0000-7000-8000-00000000bc02, crewId: 01937f3c-0000-7000-8000-00000000bc01, pointId: 01937f3c-0000-7000-8000-00000000b101, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, materials: [plastic], plannedAt: '2026-11-23T01:12:00Z', state: arrived}}}
    FinishedStop: {value: {stop: {stopId: 01937f3c-0000-7000-8000-00000000bc03, jobId: 01937f3c-0000-7000-8000-00000000bc02, crewId: 01937f3c-0000-7000-8000-00000000bc01, pointId: 01937f3c-0000-7000-8000-00000000b101, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, materials: [plastic], plannedAt: '2026-11-23T01:12:00Z', state: finished, outcome: collected, weightGrams: 86000}}}
    Unloading: {value: {crewId: 01937f3c-0000-7000-8000-00000000bc01, plantId: 01937f3c-0000-7000-8000-00000000bc04, kilograms: 86, litres: 240, at: '2026-11-23T04:00:00Z'}}
    PickupItem: {value: {code: fridge, name: Refrigerator, kind: appliance, litres: 600, weightGrams: 65000, twoPersons: true, terms: [{condition: working, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}}, {condition: broken, price: {amount: 1500, currency: CNY}, credit: {amount: 0, currency: CNY}}]}}
    PickupItems: {value: {items: [{code: fridge, name: Refrigerator, kind: appliance, litres: 600, weightGrams: 65000, twoPersons: true, terms: [{condition: working, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}}, {condition: broken, price: {amount: 1500, currency: CNY}, credit: {amount: 0, currency: CNY}}]}]}}
    PickupSlot: {value: {slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, capacity: 8, free: 5, closed: false}}
    PickupSlots: {value: {items: [{slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, capacity: 8, free: 5, closed: false}]}}
    PickupQuote: {value: {lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}}], carrying: {amount: 0, currency: CNY}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, litres: 600, weightGrams: 65000}}
    HeldPickup: {value: {pickupId: 01937f3c-0000-7000-8000-00000000bb02, residentId: 01937f3c-0000-7000-8000-00000000b501, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, photos: [], state: booked}], slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, state: held, createdAt: '2026-11-23T10:00:00Z', heldUntil: '2026-11-23T10:10:00Z'}}
    BookedPickup: {value: {pickupId: 01937f3c-0000-7000-8000-00000000bb02, residentId: 01937f3c-0000-7000-8000-00000000b501, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, photos: [], state: booked}], slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, state: booked, createdAt: '2026-11-23T10:00:00Z', payment: nothing}}
    PickupPage: {value: {items: [{pickupId: 01937f3c-0000-7000-8000-00000000bb02, residentId: 01937f3c-0000-7000-8000-00000000b501, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, photos: [], state: booked}], slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, state: booked, createdAt: '2026-11-23T10:00:00Z', payment: nothing}]}}
    CancelledPickup: {value: {pickupId: 01937f3c-0000-7000-8000-00000000bb02, residentId: 01937f3c-0000-7000-8000-00000000b501, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, photos: [], state: booked}], slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, state: cancelled, createdAt: '2026-11-23T10:00:00Z', payment: nothing, endedAt: '2026-11-24T10:00:00Z'}}
    CollectedPickup: {value: {pickupId: 01937f3c-0000-7000-8000-00000000bb02, residentId: 01937f3c-0000-7000-8000-00000000b501, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, photos: [], state: booked}], slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, state: collected, createdAt: '2026-11-23T10:00:00Z', payment: nothing, endedAt: '2026-11-26T03:00:00Z'}}
    MissedPickup: {value: {pickupId: 01937f3c-0000-7000-8000-00000000bb02, residentId: 01937f3c-0000-7000-8000-00000000b501, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, photos: [], state: booked}], slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, state: missed, createdAt: '2026-11-23T10:00:00Z', payment: nothing}}
    CancelTerms: {value: {cancellable: true, refund: {amount: 0, currency: CNY}, fee: {amount: 0, currency: CNY}, freeUntil: '2026-11-25T01:00:00Z'}}
    Point: {value: {pointId: 01937f3c-0000-7000-8000-00000000b101, name: Compound gate, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, streams: [{material: plastic, volumeLitres: 240, state: unknown}, {material: paper, volumeLitres: 240, state: unknown}], bins: [{material: plastic, volumeLitres: 240, state: unknown}, {material: paper, volumeLitres: 240, state: unknown}], hours: [{day: mon, opens: '06:00', closes: '22:00'}], registeredAt: '2026-11-20T08:00:00Z'}}
    PointWithForecast: {value: {pointId: 01937f3c-0000-7000-8000-00000000b101, name: Compound gate, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, streams: [{material: plastic, volumeLitres: 240, state: known, fillPercent: 62.5, weightGrams: 41200, lastReportedAt: '2026-11-23T10:00:00Z', ageSeconds: 30, fullAt: {at: '2026-11-23T19:30:00Z', earliest: '2026-11-23T17:10:00Z', latest: '2026-11-23T23:00:00Z', errorPercent: 4.5, hoursKnown: 160}}, {material: paper, volumeLitres: 240, state: unknown}], bins: [{material: plastic, volumeLitres: 240, state: known, fillPercent: 62.5, weightGrams: 41200, lastReportedAt: '2026-11-23T10:00:00Z', ageSeconds: 30, fullAt: {at: '2026-11-23T19:30:00Z', earliest: '2026-11-23T17:10:00Z', latest: '2026-11-23T23:00:00Z', errorPercent: 4.5, hoursKnown: 160}}, {material: paper, volumeLitres: 240, state: unknown}], hours: [{day: mon, opens: '06:00', closes: '22:00'}], registeredAt: '2026-11-20T08:00:00Z'}}
    PointPage: {value: {items: [{pointId: 01937f3c-0000-7000-8000-00000000b101, name: Compound gate, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, streams: [{material: plastic, volumeLitres: 240, state: known, fillPercent: 62.5, weightGrams: 41200, lastReportedAt: '2026-11-23T10:00:00Z', ageSeconds: 30}, {material: paper, volumeLitres: 240, state: unknown}], bins: [{material: plastic, volumeLitres: 240, state: known, fillPercent: 62.5, weightGrams: 41200, lastReportedAt: '2026-11-23T10:00:00Z', ageSeconds: 30}, {material: paper, volumeLitres: 240, state: unknown}], hours: [{day: mon, opens: '06:00', closes: '22:00'}], registeredAt: '2026-11-20T08:00:00Z'}]}}
    Device: {value: {deviceId: 01937f3c-0000-7000-8000-00000000b201, pointId: 01937f3c-0000-7000-8000-00000000b101, material: plastic, registeredAt: '2026-11-20T08:00:00Z'}}
    SensorNetworkSecret: {value: {networkId: 01937f3c-0000-7000-8000-00000000bd01, secret: 6Qk5y0q7kq3EVqZ7S2z0kGqkQm8J9h7lq3nJwq1Yx3m}}
    SensorNetwork: {value: {networkId: 01937f3c-0000-7000-8000-00000000bd01, name: District LoRaWAN, preset: chirpstack, mapping: {deviceId: /deviceInfo/devEui, time: /time, distanceMillimetres: /object/distance}, staleAfterMinutes: 180, sensorCount: 12, createdAt: '2026-11-20T08:00:00Z', lastMessage: {receivedAt: '2026-11-23T10:00:00Z', outcome: device_unknown, body: '{"deviceInfo":{"devEui":"24e124329c090021"},"object":{"distance":640}}'}, unknownDevices: [{externalId: 24e124329c090021, messageCount: 3, lastMessageAt: '2026-11-23T10:00:00Z', distanceMillimetres: 640}]}}
    Receipt: {value: {kept: 1, repeated: 0, refused: [], clockOffSeconds: 0}}
    AlarmPage: {value: {items: [{alarmId: 01937f3c-0000-7000-8000-00000000b601, pointId: 01937f3c-0000-7000-8000-00000000b101, material: plastic, kind: fire, raisedAt: '2026-11-23T10:00:00Z'}]}}
    DropOff: {value: {dropOffId: 01937f3c-0000-7000-8000-00000000b301, residentId: 01937f3c-0000-7000-8000-00000000b501, pointId: 01937f3c-0000-7000-8000-00000000b101, material: plastic, state: awaiting, code: '482913', createdAt: '2026-11-23T10:00:00Z', expiresAt: '2026-11-23T10:10:00Z'}}
    Opening: {value: {dropOffId: 01937f3c-0000-7000-8000-00000000b301, material: plastic, openUntil: '2026-11-23T10:11:00Z'}}
    WeighIn: {value: {weighInId: 01937f3c-0000-7000-8000-00000000b401, dropOffId: 01937f3c-0000-7000-8000-00000000b301, residentId: 01937f3c-0000-7000-8000-00000000b501, pointId: 01937f3c-0000-7000-8000-00000000b101, material: plastic, weightGrams: 1250, perKilogram: {amount: 120, currency: CNY}, credited: {amount: 150, currency: CNY}, state: credited, reasons: [], weighedAt: '2026-11-23T10:02:00Z', recordedAt: '2026-11-23T10:02:01Z', corrections: []}}
    CorrectedWeighIn: {value: {weighInId: 01937f3c-0000-7000-8000-00000000b401, dropOffId: 01937f3c-0000-7000-8000-00000000b301, residentId: 01937f3c-0000-7000-8000-00000000b501, pointId: 01937f3c-0000-7000-8000-00000000b101, material: plastic, weightGrams: 1050, perKilogram: {amount: 120, currency: CNY}, credited: {amount: 126, currency: CNY}, state: credited, reasons: [], weighedAt: '2026-11-23T10:02:00Z', recordedAt: '2026-11-23T10:02:01Z', corrections: [{correctionId: 01937f3c-0000-7000-8000-00000000b701, weightBefore: 1250, weightAfter: 1050, creditedBefore: {amount: 150, currency: CNY}, creditedAfter: {amount: 126, currency: CNY}, reason: The scale showed a wet bag, at: '2026-11-23T11:00:00Z'}]}}
    ReleasedWeighIn: {value: {weighInId: 01937f3c-0000-7000-8000-00000000b401, dropOffId: 01937f3c-0000-7000-8000-00000000b301, residentId: 01937f3c-0000-7000-8000-00000000b501, pointId: 01937f3c-0000-7000-8000-00000000b101, material: plastic, weightGrams: 40000, perKilogram: {amount: 120, currency: CNY}, credited: {amount: 4800, currency: CNY}, state: released, reasons: [too_heavy], weighedAt: '2026-11-23T10:02:00Z', recordedAt: '2026-11-23T10:02:01Z', corrections: []}}
    WeighInPage: {value: {items: [{weighInId: 01937f3c-0000-7000-8000-00000000b401, dropOffId: 01937f3c-0000-7000-8000-00000000b301, residentId: 01937f3c-0000-7000-8000-00000000b501, pointId: 01937f3c-0000-7000-8000-00000000b101, material: plastic, weightGrams: 1250, perKilogram: {amount: 120, currency: CNY}, credited: {amount: 150, currency: CNY}, state: credited, reasons: [], weighedAt: '2026-11-23T10:02:00Z', recordedAt: '2026-11-23T10:02:01Z', corrections: []}]}}
    Credit: {value: {residentId: 01937f3c-0000-7000-8000-00000000b501, balance: {amount: 150, currency: CNY}, held: {amount: 0, currency: CNY}}}
    CreditEntryPage: {value: {items: [{entryId: 01937f3c-0000-7000-8000-00000000b801, account: credit, kind: weigh_in_credited, reference: 01937f3c-0000-7000-8000-00000000b401, amount: {amount: 150, currency: CNY}, at: '2026-11-23T10:02:01Z'}]}}
    Price: {value: {material: plastic, perKilogram: {amount: 120, currency: CNY}, validFrom: '2026-12-01T00:00:00Z'}}
    PriceList: {value: {items: [{material: plastic, perKilogram: {amount: 120, currency: CNY}, validFrom: '2026-12-01T00:00:00Z'}]}}
  schemas:
    Material:
      type: string
      description: The family of a material. Prices, credit and custody go by family.
      enum: [paper, plastic, metal, glass, textiles, mixed, organic, residual, other]
    MaterialCode:
      type: string
      pattern: '^[a-z][a-z0-9_]{0,39}$'
      description: The code of one of the city's materials.
    CollectionSchedule:
      type: object
      additionalProperties: false
      description: How often a bin is emptied at the least. It has exactly one of these fields.
      properties:
        timesAWeek: {type: integer, format: int32, minimum: 1, maximum: 7, description: 'Visits in a week, at most one on each working day.'}
        everyWeeks: {type: integer, format: int32, minimum: 1, maximum: 26, description: One visit in this many weeks.}
        weekdays: {type: array, maxItems: 7, items: {$ref: '#/components/schemas/Day'}, description: A visit on each of these days.}
    CityMaterialEdit:
      type: object
      additionalProperties: false
      required: [material]
      properties:
        material: {$ref: '#/components/schemas/Material'}
        name: {type: string, maxLength: 80, description: 'Default: the name of the family, in the reader''s language.'}
        secondName: {type: string, maxLength: 80, description: 'The name in a second language. Default: none.'}
        gramsPerLitre: {type: integer, format: int32, minimum: 1, maximum: 1500, description: 'Density in the bin, in grams per litre. Default: that of the family''s standard material.'}
        schedule: {$ref: '#/components/schemas/CollectionSchedule', description: 'Default: none, so only a sensor or staff send a crew.'}
    CityMaterial:
      type: object
      required: [code, material, gramsPerLitre, bins]
      properties:
        code: {$ref: '#/components/schemas/MaterialCode'}
        material: {$ref: '#/components/schemas/Material'}
        name: {type: string, description: Absent if the material has the name of its family.}
        secondName: {type: string, description: The name in a second language.}
        gramsPerLitre: {type: integer, format: int32, description: 'Density in the bin, in grams per litre.'}
        schedule: {$ref: '#/components/schemas/CollectionSchedule', description: 'The schedule of the bins that have none of their own.'}
        bins: {type: integer, format: int32, description: Number of its bins at active points.}
    CityMaterialList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CityMaterial'}, description: The materials.}
    NewBin:
      type: object
      additionalProperties: false
      required: [materialCode, volumeLitres]
      properties:
        materialCode: {$ref: '#/components/schemas/MaterialCode'}
        volumeLitres: {type: integer, format: int32, minimum: 1, maximum: 50000, description: 'Volume of the bin, in litres.'}
        schedule: {$ref: '#/components/schemas/CollectionSchedule', description: 'The bin''s own schedule. Default: that of its material.'}
    BinCause:
      type: string
      description: 'Why a bin is due: it is `full`, forecast to be `soon_full`, `scheduled`, `requested` by staff, or its level is unknown (`sensor_silent`).'
      enum: [full, soon_full, sensor_silent, scheduled, requested]
    Day:
      type: string
      description: A day of the week.
      enum: [mon, tue, wed, thu, fri, sat, sun]
    ClockTime:
      type: string
      pattern: '^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$'
      description: Time of day in the city's time zone.
    WeighInState:
      type: string
      description: A `held` weigh-in awaits review by an operator, after which it is `released` or `refused`.
      enum: [credited, held, released, refused]
    PointHours:
      type: object
      additionalProperties: false
      description: >-
        An opening period from `opens` to `closes`. If `closes` is not after `opens`, the period ends on the next day.
      required: [day, opens, closes]
      properties:
        day: {$ref: '#/components/schemas/Day'}
        opens: {$ref: '#/components/schemas/ClockTime', description: 'The opening time, in the city''s time zone.'}
        closes: {$ref: '#/components/schemas/ClockTime', description: 'The closing time, in the city''s time zone. If it is not after `opens`, it is on the next day.'}
    NewStream:
      type: object
      additionalProperties: false
      required: [material, volumeLitres]
      properties:
        material: {$ref: '#/components/schemas/Material'}
        volumeLitres: {type: integer, format: int32, minimum: 1, maximum: 50000, description: 'Volume of the bin, in litres.'}
    NewPoint:
      type: object
      additionalProperties: false
      required: [name, place, streams]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$', description: Name of the recycling point.}
        secondName: {type: string, maxLength: 80, description: 'The name in a second language. Omit it to keep the current value; send an empty string to remove it.'}
        place: {$ref: '#/components/schemas/GeoPoint', description: Location of the recycling point.}
        streams: {type: array, maxItems: 9, items: {$ref: '#/components/schemas/NewStream'}, description: 'Bins of the standard materials, one per family. It can be empty if `bins` is not.'}
        bins: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/NewBin'}, description: 'Bins of any of the city''s materials. Default: none.'}
        hours: {type: array, maxItems: 28, description: 'Weekly opening hours. Default: always open.', items: {$ref: '#/components/schemas/PointHours'}}
        residentsOnly: {type: boolean, description: 'The point is for the residents of its building, and is left out of public lists and maps. Default: false.'}
    PointEdit:
      type: object
      additionalProperties: false
      required: [name, place]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$', description: Name of the recycling point.}
        secondName: {type: string, maxLength: 80, description: 'The name in a second language. Omit it to keep the current value; send an empty string to remove it.'}
        place: {$ref: '#/components/schemas/GeoPoint', description: Location of the recycling point.}
        hours: {type: array, maxItems: 28, description: 'Weekly opening hours. Default: always open.', items: {$ref: '#/components/schemas/PointHours'}}
        residentsOnly: {type: boolean, description: 'The point is for the residents of its building, and is left out of public lists and maps. Omit it to keep the current value.'}
    PointLevel:
      type: string
      description: '`nearly_full`: a bin has reached the full level. `no_reading`: the point has a device, but no current level.'
      enum: [nearly_full, no_reading]
    PointOrder:
      type: string
      description: 'The `newest` first, by `name`, the `fullest` first, or by the `next_visit` of a schedule.'
      enum: [newest, name, fullest, next_visit]
    FullAt:
      type: object
      description: >-
        Forecast of when the bin will be full. It assumes that each hour adds the usual amount for that hour of the week
        (learned from readings up to a day apart).
      required: [at, earliest, latest, errorPercent, hoursKnown]
      properties:
        at: {type: string, format: date-time, description: Forecast time at which the bin is full.}
        earliest: {type: string, format: date-time, description: 'The forecast time, one standard error earlier.'}
        latest: {type: string, format: date-time, description: 'The forecast time, one standard error later. At most four weeks ahead.'}
        errorPercent: {type: number, format: double, description: 'Standard error per hour, in percent of the bin''s volume, estimated from the median absolute deviation.'}
        hoursKnown: {type: integer, format: int32, description: Number of hours of data from the last four weeks on which the forecast is based.}
    BinStream:
      type: object
      required: [material, volumeLitres, state]
      properties:
        material: {$ref: '#/components/schemas/Material'}
        volumeLitres: {type: integer, format: int32, description: 'Volume of the bin, in litres.'}
        state: {type: string, enum: [known, unknown], description: '`unknown` means that no recent fill level is available.'}
        fillPercent: {type: number, format: double, description: 'Fill level, in percent of the bin''s volume.'}
        weightGrams: {type: integer, format: int64, description: 'Weight of the bin''s contents, in grams.'}
        lastReportedAt: {type: string, format: date-time, description: Time of the latest reading.}
        ageSeconds: {type: integer, format: int64, description: 'Age of the latest reading, in seconds.'}
        fullAt: {$ref: '#/components/schemas/FullAt'}
        hasDevice: {type: boolean, description: The bin has a device that is not retired.}
        opensByCode: {type: boolean, description: 'Residents can get a code for the bin during opening hours: it has a device that is not a sensor, and its material has a price.'}
        binId: {type: string, format: uuid, description: ID of the bin.}
        materialCode: {$ref: '#/components/schemas/MaterialCode'}
        materialName: {type: string, description: Name of the material. Absent if it has the name of its family.}
        materialSecondName: {type: string, description: The material's name in a second language.}
        schedule: {$ref: '#/components/schemas/CollectionSchedule', description: 'The bin''s own schedule. Absent if it follows that of its material.'}
        visitWeekdays: {type: array, items: {$ref: '#/components/schemas/Day'}, description: The days of its scheduled visits.}
        visitEveryWeeks: {type: integer, format: int32, description: The visits are in one of this many weeks.}
        nextVisit: {type: string, format: date, description: 'The next scheduled visit, which is in the past while it is overdue. Absent without a schedule.'}
        lastEmptiedAt: {type: string, format: date-time, description: Time of the last complete emptying.}
        causes: {type: array, items: {$ref: '#/components/schemas/BinCause'}, description: Why the bin is due now.}
        crewOnTheWay: {type: boolean, description: 'A crew has set out for it, or has arrived.'}
        sensorIgnoredUntil: {type: string, format: date-time, description: 'Present while the sensor is stuck, and the level is therefore `unknown`.'}
    RecyclingPoint:
      type: object
      required: [pointId, name, place, streams, bins, hours, registeredAt]
      properties:
        pointId: {type: string, format: uuid, description: ID of the recycling point.}
        name: {type: string, description: Name of the recycling point.}
        secondName: {type: string, description: The name in a second language.}
        place: {$ref: '#/components/schemas/GeoPoint', description: Location of the recycling point.}
        streams: {type: array, items: {$ref: '#/components/schemas/BinStream'}, description: 'The same list as `bins`.'}
        bins: {type: array, items: {$ref: '#/components/schemas/BinStream'}, description: 'All bins, oldest first.'}
        hours: {type: array, items: {$ref: '#/components/schemas/PointHours'}, description: Weekly opening hours. Empty if the point is always open.}
        residentsOnly: {type: boolean, description: 'The point is for the residents of its building. Only those who have its link find it.'}
        registeredAt: {type: string, format: date-time, description: Time at which the point was registered.}
        retiredAt: {type: string, format: date-time, description: Time at which the point was retired and stopped accepting drop-offs. Absent for an active point.}
    RecyclingPointPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/RecyclingPoint'}, description: The recycling points on this page.}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    NewDevice:
      type: object
      additionalProperties: false
      required: [material]
      properties:
        material: {$ref: '#/components/schemas/Material'}
        binId: {type: string, format: uuid, description: 'A bin of that family. Required if the point has several.'}
        sensor: {$ref: '#/components/schemas/BinSensor'}
    RecyclingDevice:
      type: object
      required: [deviceId, pointId, material, registeredAt]
      properties:
        deviceId: {type: string, format: uuid, description: ID of the device.}
        pointId: {type: string, format: uuid, description: ID of the recycling point.}
        material: {$ref: '#/components/schemas/Material'}
        binId: {type: string, format: uuid, description: ID of the bin.}
        materialCode: {$ref: '#/components/schemas/MaterialCode'}
        registeredAt: {type: string, format: date-time, description: Time at which the device was registered.}
        retiredAt: {type: string, format: date-time, description: Time at which the device was retired. Absent for an active device.}
        sensor: {$ref: '#/components/schemas/BinSensor'}
    BinSensor:
      type: object
      description: A fill-level sensor that reports through a sensor network. Absent for a device that reports by itself.
      additionalProperties: false
      required: [networkId, externalId]
      properties:
        networkId: {type: string, format: uuid, description: ID of the sensor network.}
        externalId: {type: string, pattern: '^[A-Za-z0-9_:-]{1,64}$', description: 'ID of the sensor in its network, such as a DevEUI. Stored in lower case.'}
        emptyMillimetres: {type: integer, format: int32, minimum: 1, maximum: 20000, description: 'Distance that the sensor measures in the empty bin, in millimetres. Default: distances are ignored.'}
        fullMillimetres: {type: integer, format: int32, minimum: 0, maximum: 20000, description: 'Distance that the sensor measures in the full bin, in millimetres. Required with `emptyMillimetres`.'}
    SensorPreset:
      type: string
      description: The kind of network server, which gives the default mapping. `custom` is for any other JSON.
      enum: [chirpstack, things_stack, custom]
    SensorMapping:
      type: object
      description: >-
        JSON pointers (RFC 6901) to the values in a network's messages. A value without a pointer is not read. In a
        request, the default is the preset's mapping.
      additionalProperties: false
      properties:
        deviceId: {type: string, maxLength: 200, pattern: '^/.*$', description: 'Pointer to the sensor ID. Over MQTT, the topic gives the ID if the message has none.'}
        time: {type: string, maxLength: 200, pattern: '^/.*$', description: 'Pointer to the time, in RFC 3339 or as Unix seconds or milliseconds. A message without it gets the time of processing.'}
        distanceMillimetres: {type: string, maxLength: 200, pattern: '^/.*$', description: 'Pointer to the distance from the sensor to the contents, in millimetres.'}
        fillPercent: {type: string, maxLength: 200, pattern: '^/.*$', description: 'Pointer to the fill level, in percent. It takes precedence over the distance.'}
        temperatureCelsius: {type: string, maxLength: 200, pattern: '^/.*$', description: 'Pointer to the temperature, in degrees Celsius.'}
        tilt: {type: string, maxLength: 200, pattern: '^/.*$', description: 'Pointer to the tilt: degrees from upright, `normal` or `tilt`, or a boolean.'}
        batteryPercent: {type: string, maxLength: 200, pattern: '^/.*$', description: 'Pointer to the battery level, in percent.'}
    NewSensorNetwork:
      type: object
      additionalProperties: false
      required: [name, preset]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, description: Name of the network.}
        preset: {$ref: '#/components/schemas/SensorPreset'}
        mapping: {$ref: '#/components/schemas/SensorMapping'}
        staleAfterMinutes: {type: integer, format: int32, minimum: 5, maximum: 10080, description: 'Age at which a reading no longer counts as the bin''s fill level, in minutes. Default: 180.'}
    SensorNetwork:
      type: object
      required: [networkId, name, preset, mapping, staleAfterMinutes, sensorCount, createdAt]
      properties:
        networkId: {type: string, format: uuid, description: ID of the network. It is also the MQTT user name.}
        name: {type: string, description: Name of the network.}
        preset: {$ref: '#/components/schemas/SensorPreset'}
        mapping: {$ref: '#/components/schemas/SensorMapping'}
        staleAfterMinutes: {type: integer, format: int32, description: 'Age at which a reading no longer counts as the bin''s fill level, in minutes.'}
        sensorCount: {type: integer, format: int32, description: Number of sensors that are connected to bins.}
        createdAt: {type: string, format: date-time, description: Time at which the network was created.}
        mqttUrl: {type: string, description: Address of the city's MQTT broker. Absent if MQTT is off.}
        lastMessage: {$ref: '#/components/schemas/SensorMessage'}
        unknownDevices: {type: array, items: {$ref: '#/components/schemas/UnknownSensor'}, description: 'Devices that have reported but are connected to no bin: the latest 200, newest first.'}
    SensorMessage:
      type: object
      description: The last message of a network. Absent if it has sent none.
      required: [receivedAt, outcome, body]
      properties:
        receivedAt: {type: string, format: date-time, description: Time at which the message was processed.}
        outcome: {type: string, description: '`stored`, `stored_without_fill`, `repeated`, or a `code` of `listRefusedTelemetry`.'}
        body: {type: string, description: 'The first 8,000 characters of the message.'}
    UnknownSensor:
      type: object
      required: [externalId, messageCount, lastMessageAt]
      properties:
        externalId: {type: string, description: 'ID of the device in the network, in lower case.'}
        messageCount: {type: integer, format: int64, description: Number of messages from the device.}
        lastMessageAt: {type: string, format: date-time, description: Time of its latest message.}
        distanceMillimetres: {type: number, format: double, description: 'The latest distance that it reported, in millimetres.'}
    SensorNetworkList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/SensorNetwork'}, description: The networks.}
    SensorNetworkSecret:
      type: object
      required: [networkId, secret]
      properties:
        networkId: {type: string, format: uuid, description: ID of the network.}
        secret: {type: string, description: 'The value of the header `X-Sensor-Secret`, and the MQTT password.'}
    RecyclingDeviceList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/RecyclingDevice'}, description: The devices of the point.}
    RecyclingSetupStep:
      type: string
      description: >-
        Bulky pickups need a `plant`, a `crew` that can carry at least one item, an `item` in the catalogue, and a `slot` that can be booked and overlaps a crew's shift. Drop-offs need a `point`, a `device` in one of its bins, and a `price` for the material of such a bin.
      enum: [plant, crew, item, slot, point, device, price]
    RecyclingServices:
      type: object
      required: [points, dropOffs, pickups, missing, itemsWithoutCrew, slotsWithoutCrew]
      properties:
        points: {type: boolean, description: The city has at least one recycling point.}
        dropOffs: {type: boolean, description: At least one bin opens by code.}
        pickups: {type: boolean, description: 'A bulky pickup can be booked, and a crew can collect it.'}
        carryingPerFloor: {$ref: '#/components/schemas/Money', description: The carrying fee of a pickup for each floor without a lift.}
        assistedFee: {$ref: '#/components/schemas/Money', description: The fee of a pickup if the resident cannot help to carry.}
        maxPickupItems: {type: integer, format: int32, description: The maximum number of items in one pickup.}
        missing: {type: array, description: The setup steps that are not done., items: {$ref: '#/components/schemas/RecyclingSetupStep'}}
        itemsWithoutCrew: {type: array, description: Codes of catalogue items for which no crew has the skills and the vehicle., items: {type: string}}
        slotsWithoutCrew: {type: array, description: Upcoming slots that overlap the shift of no crew that does pickups., items: {type: string, format: uuid}}
    SigningKey:
      type: object
      required: [deviceId, algorithm, key]
      properties:
        deviceId: {type: string, format: uuid, description: ID of the device.}
        algorithm: {type: string, enum: [hmac-sha256], description: The algorithm with which the device signs its messages.}
        key: {type: string, description: 32 bytes in base64url without padding.}
    RefusedTelemetry:
      type: object
      required: [code, count, lastAt]
      properties:
        deviceId: {type: string, format: uuid, description: The device. Absent if the message names no registered device.}
        code: {type: string, description: 'Reason for the rejection. For messages: `unreadable`, `too_large`, `signature_missing`, `signature_wrong`, `device_unknown`, `device_retired`, `device_id_missing`, `time_unreadable`, `failed`. For readings: the field codes of `readings_refused`.'}
        count: {type: integer, format: int64, description: Number of rejections on that day for this device and reason.}
        lastAt: {type: string, format: date-time, description: Time of the latest rejection.}
    RefusedTelemetryPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/RefusedTelemetry'}, description: The rejection counts on this page.}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    Reading:
      type: object
      additionalProperties: false
      description: >-
        One measurement by a device. The bounds in this schema limit only the wire format. Each reading is also checked
        for plausible values.
      required: [measuredAt]
      properties:
        measuredAt: {type: string, format: date-time, description: 'Time of the measurement, by the device''s clock.'}
        fillPercent: {type: number, format: double, minimum: -100000, maximum: 100000, description: 'Fill level, in percent of the bin''s volume.'}
        weightGrams: {type: integer, format: int64, minimum: -1000000000, maximum: 1000000000, description: 'Weight of the bin''s contents, in grams.'}
        temperatureCelsius: {type: number, format: double, minimum: -100000, maximum: 100000, description: 'Temperature, in degrees Celsius.'}
        tiltDegrees: {type: number, format: double, minimum: -100000, maximum: 100000, description: 'Tilt of the bin, in degrees.'}
        batteryPercent: {type: number, format: double, minimum: -100000, maximum: 100000, description: 'Battery charge, in percent.'}
        door: {type: string, enum: [open, closed], description: Whether the bin's door is open or closed.}
    ReadingBatch:
      type: object
      additionalProperties: false
      required: [sentAt, readings]
      properties:
        sentAt: {type: string, format: date-time, description: 'Time of sending, by the device''s clock.'}
        readings: {type: array, minItems: 1, maxItems: 5000, items: {$ref: '#/components/schemas/Reading'}, description: The measurements in this batch.}
    RefusedReading:
      type: object
      required: [field, code]
      properties:
        field: {type: string, description: JSON path of the rejected value.}
        code: {type: string, description: 'Reason for the rejection, one of the field codes of `readings_refused`.'}
    ReadingsReceipt:
      type: object
      required: [kept, repeated, refused, clockOffSeconds]
      properties:
        kept: {type: integer, format: int32, description: Number of new readings stored.}
        repeated: {type: integer, format: int32, description: Number of readings that were already stored.}
        refused: {type: array, description: 'The rejected readings, at most 50.', items: {$ref: '#/components/schemas/RefusedReading'}}
        clockOffSeconds: {type: integer, format: int64, description: 'Clock correction applied to the times in the batch, in seconds.'}
    Alarm:
      type: object
      required: [alarmId, pointId, material, kind, raisedAt]
      properties:
        alarmId: {type: string, format: uuid, description: ID of the alarm.}
        pointId: {type: string, format: uuid, description: ID of the recycling point.}
        material: {$ref: '#/components/schemas/Material'}
        binId: {type: string, format: uuid, description: ID of the bin.}
        materialCode: {$ref: '#/components/schemas/MaterialCode'}
        materialName: {type: string, description: Name of the material. Absent if it has the name of its family.}
        materialSecondName: {type: string, description: The material's name in a second language.}
        kind: {type: string, enum: [fire, tilt, door, silent, stuck], description: Kind of alarm. `stuck` means that the sensor still reported a full bin after an emptying and is ignored. `silent` means that the fill level is unknown. `door` means that the door is open without a drop-off in progress.}
        raisedAt: {type: string, format: date-time, description: Time at which the alarm was raised.}
        clearedAt: {type: string, format: date-time, description: Time at which the alarm was cleared. Absent while it is open.}
    AlarmPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Alarm'}, description: The alarms on this page.}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    NewDropOff:
      type: object
      additionalProperties: false
      required: [pointId, material]
      properties:
        pointId: {type: string, format: uuid, description: ID of the recycling point.}
        material: {$ref: '#/components/schemas/Material'}
        binId: {type: string, format: uuid, description: 'A bin of that family. Default: the oldest that opens by code.'}
        pieces: {type: integer, format: int32, minimum: 0, maximum: 1000, description: 'Number of bottles or cans, as counted by the resident. The bin''s own count takes precedence.'}
    DropOff:
      type: object
      required: [dropOffId, residentId, pointId, material, state, createdAt, expiresAt]
      properties:
        dropOffId: {type: string, format: uuid, description: ID of the drop-off.}
        residentId: {type: string, format: uuid, description: ID of the resident.}
        pointId: {type: string, format: uuid, description: ID of the recycling point.}
        material: {$ref: '#/components/schemas/Material'}
        binId: {type: string, format: uuid, description: ID of the bin.}
        state: {type: string, enum: [awaiting, opened, closed, expired, weighed], description: '`awaiting`: the code has not been entered. `opened`: the bin is open. `expired`: the code was not entered in time. `closed`: the opening time ended without a weigh-in. `weighed`: the weigh-in is recorded.'}
        code: {type: string, description: The code that opens the bin. Present only while it is valid.}
        createdAt: {type: string, format: date-time, description: Time at which the drop-off was created.}
        expiresAt: {type: string, format: date-time, description: Time at which the code expires.}
    EnteredCode:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, pattern: '^[0-9]{6}$', description: The code that the resident entered at the bin.}
    DropOffList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/DropOff'}, description: The drop-offs.}
    BinOpening:
      type: object
      required: [dropOffId, material, openUntil]
      properties:
        dropOffId: {type: string, format: uuid, description: ID of the drop-off.}
        material: {$ref: '#/components/schemas/Material'}
        openUntil: {type: string, format: date-time, description: Time until which the bin is open for this drop-off.}
    NewWeighIn:
      type: object
      additionalProperties: false
      required: [dropOffId, weightGrams, weighedAt]
      properties:
        dropOffId: {type: string, format: uuid, description: ID of the drop-off.}
        weightGrams: {type: integer, format: int64, minimum: 1, maximum: 2000000, description: 'Weight of the drop-off, in grams.'}
        barcodes: {type: array, maxItems: 200, description: 'Barcodes of individual items, if the bin scans them.', items: {type: string, minLength: 4, maxLength: 64, pattern: '^[A-Za-z0-9-]{4,64}$'}}
        weighedAt: {type: string, format: date-time, description: 'Time of weighing, which determines the price.'}
        pieces: {type: integer, format: int32, minimum: 0, maximum: 1000, description: 'Number of pieces, if the bin counts them.'}
    HoldReason:
      type: string
      description: >-
        Why a weigh-in is held. `too_heavy`: over the weight limit for one drop-off. `too_often`, `too_much`: over the
        count or weight limit for 24 hours. `barcode_seen`: a barcode was scanned before. `too_light`: the weight is too
        low for the number of pieces.
      enum: [too_heavy, too_often, too_much, barcode_seen, too_light]
    WeighInChange:
      type: object
      required: [correctionId, weightBefore, weightAfter, creditedBefore, creditedAfter, reason, at]
      properties:
        correctionId: {type: string, format: uuid, description: ID of the correction.}
        weightBefore: {type: integer, format: int64, description: 'Weight before the correction, in grams.'}
        weightAfter: {type: integer, format: int64, description: 'Weight after the correction, in grams.'}
        creditedBefore: {$ref: '#/components/schemas/Money', description: Value of the weigh-in before the correction.}
        creditedAfter: {$ref: '#/components/schemas/Money', description: Value of the weigh-in after the correction.}
        reason: {type: string, description: The reason for the correction.}
        at: {type: string, format: date-time, description: Time of the correction.}
        piecesBefore: {type: integer, format: int32, description: 'Number of pieces before the correction, if they were counted.'}
        piecesAfter: {type: integer, format: int32, description: 'Number of pieces after the correction, if they were counted.'}
    WeighIn:
      type: object
      required: [weighInId, dropOffId, residentId, pointId, material, weightGrams, perKilogram, credited, state, reasons, weighedAt, recordedAt, corrections]
      properties:
        weighInId: {type: string, format: uuid, description: ID of the weigh-in.}
        dropOffId: {type: string, format: uuid, description: ID of the drop-off.}
        residentId: {type: string, format: uuid, description: ID of the resident.}
        pointId: {type: string, format: uuid, description: ID of the recycling point.}
        material: {$ref: '#/components/schemas/Material'}
        weightGrams: {type: integer, format: int64, description: 'Weight of the drop-off, in grams.'}
        perKilogram: {$ref: '#/components/schemas/Money', description: 'Amount credited per kilogram, as valid at `weighedAt`.'}
        credited: {$ref: '#/components/schemas/Money', description: 'Value of the weigh-in. It is spendable in the states `credited` and `released`, and set aside while `held`.'}
        state: {$ref: '#/components/schemas/WeighInState'}
        reasons: {type: array, items: {$ref: '#/components/schemas/HoldReason'}, description: The fraud limits that the weigh-in exceeded. Empty if it was never held.}
        weighedAt: {type: string, format: date-time, description: 'Time of weighing, which determines the price.'}
        recordedAt: {type: string, format: date-time, description: Time at which the service recorded the weigh-in.}
        collectedAt: {type: string, format: date-time, description: Time at which a crew next emptied the bin completely. Absent until then.}
        plantId: {type: string, format: uuid, description: The plant at which that crew next unloaded. Absent until then.}
        plantName: {type: string, description: Name of that plant.}
        plantSecondName: {type: string, description: Name of that plant in a second language.}
        corrections: {type: array, items: {$ref: '#/components/schemas/WeighInChange'}, description: The corrections made to the weigh-in.}
        pieces: {type: integer, format: int32, description: Number of pieces. Absent if they were not counted.}
        perPiece: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'Deposit per piece, credited in addition to the amount for the weight.'}
    WeighInPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/WeighIn'}, description: The weigh-ins on this page.}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    WeighInCorrection:
      type: object
      additionalProperties: false
      required: [weightGrams, reason]
      properties:
        weightGrams: {type: integer, format: int64, minimum: 0, maximum: 2000000, description: 'Corrected weight, in grams.'}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: The reason for the correction.}
        pieces: {type: integer, format: int32, minimum: 0, maximum: 1000, description: 'Corrected number of pieces. Default: unchanged.'}
    WeighInReview:
      type: object
      additionalProperties: false
      required: [decision, reason]
      properties:
        decision: {type: string, enum: [release, refuse], description: '`release`: credit the resident. `refuse`: credit nothing.'}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: The reason for the decision.}
    Credit:
      type: object
      required: [residentId, balance, held]
      properties:
        residentId: {type: string, format: uuid, description: ID of the resident.}
        balance: {$ref: '#/components/schemas/Money', description: Credit that the resident can spend.}
        held: {$ref: '#/components/schemas/Money', description: Credit for weigh-ins that await an operator's review.}
        reserved: {$ref: '#/components/schemas/Money', description: Credit that is reserved for orders in progress.}
        recycledGrams: {type: integer, format: int64, description: 'Total weight of the resident''s credited weigh-ins and collected pickup items, in grams. Residual waste does not count.'}
    CreditEntry:
      type: object
      required: [entryId, account, kind, reference, amount, at]
      properties:
        entryId: {type: string, format: uuid, description: ID of the ledger journal that this entry belongs to.}
        account: {type: string, enum: [credit, held, reserved], description: 'The balance that the entry changes: spendable (`credit`), awaiting review (`held`) or reserved for orders (`reserved`).'}
        kind: {type: string, description: 'What caused the entry, such as `weigh_in_credited`, `weigh_in_corrected` or `pickup_paid`.'}
        reference: {type: string, description: 'ID of the weigh-in, correction, pickup or pickup amendment that caused the entry.'}
        amount: {$ref: '#/components/schemas/Money', description: 'The change of the balance: positive for an increase, negative for a decrease.'}
        at: {type: string, format: date-time, description: Time at which the entry was posted.}
    CreditEntryPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CreditEntry'}, description: The ledger entries on this page.}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    UnderWay:
      type: object
      required: [what, id]
      properties:
        what: {type: string, enum: [pickup, drop_off, order_credit], description: 'Kind of activity. For `order_credit`, the ID is that of the order.'}
        id: {type: string, format: uuid, description: 'ID of the pickup, drop-off or order.'}
        until: {type: string, format: date-time, description: Expected end of the activity.}
    UnderWayList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/UnderWay'}, description: The resident's activities in progress.}
        credit: {$ref: '#/components/schemas/Money', description: 'The credit that an erasure would forfeit, including credit that is held for a review.'}
    NewMaterialPrice:
      type: object
      additionalProperties: false
      required: [material, perKilogram, validFrom]
      properties:
        material: {$ref: '#/components/schemas/Material'}
        perKilogram: {$ref: '#/components/schemas/Money', description: Amount credited per kilogram.}
        validFrom: {type: string, format: date-time, description: Time from which the price applies.}
        perPiece: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'Deposit per bottle or can, paid in addition to the weight. Send 0 to end it. Default: that of the previous price.'}
    CurrentMaterialPrice:
      type: object
      additionalProperties: false
      required: [perKilogram]
      properties:
        perKilogram: {$ref: '#/components/schemas/Money', description: Amount credited per kilogram.}
        perPiece: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'Deposit per bottle or can, paid in addition to the weight. Default: none.'}
    MaterialPrice:
      type: object
      required: [material, perKilogram, validFrom]
      properties:
        material: {$ref: '#/components/schemas/Material'}
        perKilogram: {$ref: '#/components/schemas/Money', description: Amount credited per kilogram.}
        validFrom: {type: string, format: date-time, description: Time from which the price applies.}
        validUntil: {type: string, format: date-time, description: Time at which the next price starts. Absent for the latest price.}
        perPiece: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'Deposit per bottle or can, paid in addition to the weight. Default: none.'}
    MaterialPriceList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/MaterialPrice'}, description: The material prices.}
        truncated: {type: boolean, description: 'True if the list was cut at its limit. Absent if it is complete.'}
    PickupItemKind:
      type: string
      description: Kind of item. Only a licensed crew can collect an appliance.
      enum: [bulky, appliance]
    PickupCondition:
      type: string
      description: Whether the item still works.
      enum: [working, broken]
    PickupTerms:
      type: object
      additionalProperties: false
      required: [condition, price, credit]
      properties:
        condition: {$ref: '#/components/schemas/PickupCondition'}
        price: {$ref: '#/components/schemas/Money', description: What the resident pays for one item in this condition.}
        credit: {$ref: '#/components/schemas/Money', description: What the resident is credited for one item in this condition.}
    NewPickupItem:
      type: object
      additionalProperties: false
      required: [name, kind, litres, weightGrams, twoPersons, terms]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$', description: Name of the item.}
        secondName: {type: string, maxLength: 80, description: 'The name in a second language. Omit it to keep the current value; send an empty string to remove it.'}
        picture: {type: string, maxLength: 60, pattern: '^[A-Za-z0-9._/-]*$', description: 'The ID of an illustration. The web apps know IDs such as `goods/fridge/sky`. Omit it to keep the current value; send an empty string to remove it.'}
        keywords: {type: string, maxLength: 200, description: 'Other words that find the item, separated by commas. Omit it to keep the current value; send an empty string to remove it.'}
        kind: {$ref: '#/components/schemas/PickupItemKind'}
        litres: {type: integer, format: int32, minimum: 1, maximum: 20000, description: 'Volume of one item, in litres.'}
        weightGrams: {type: integer, format: int32, minimum: 1, maximum: 2000000, description: 'Weight of one item, in grams.'}
        twoPersons: {type: boolean, description: Carrying the item takes two people.}
        terms: {type: array, minItems: 1, maxItems: 2, items: {$ref: '#/components/schemas/PickupTerms'}, description: Price or credit for each condition in which the item is accepted.}
    PickupItem:
      type: object
      required: [code, name, kind, litres, weightGrams, twoPersons, terms]
      properties:
        code: {type: string, description: Item code in the catalogue.}
        name: {type: string, description: Name of the item.}
        secondName: {type: string, description: The name in a second language.}
        picture: {type: string, description: 'The ID of an illustration, such as `goods/fridge/sky`.'}
        keywords: {type: string, description: 'Other words that find the item, separated by commas.'}
        kind: {$ref: '#/components/schemas/PickupItemKind'}
        litres: {type: integer, format: int32, description: 'Volume of one item, in litres.'}
        weightGrams: {type: integer, format: int32, description: 'Weight of one item, in grams.'}
        twoPersons: {type: boolean, description: Carrying the item takes two people.}
        terms: {type: array, items: {$ref: '#/components/schemas/PickupTerms'}, description: Price or credit for each condition in which the item is accepted.}
        retiredAt: {type: string, format: date-time, description: Time at which the item was retired and could no longer be booked. Absent for an active item.}
    RecyclingList: {type: string, enum: [points, items], description: 'A kind of list: recycling points with their bins and sensors, or bulky items with their fees.'}
    RecyclingImport:
      type: object
      description: The result of an import or its dry run. The counts are of points or of items.
      required: [added, changed, unchanged, questions, reading]
      properties:
        added: {type: integer, format: int32, description: The number of new entries.}
        changed: {type: integer, format: int32, description: The number of existing entries that the file changes.}
        unchanged: {type: integer, format: int32, description: The number of entries that already are as the file lists them.}
        questions: {type: array, items: {$ref: '#/components/schemas/RecyclingImportQuestion'}, description: 'What the file leaves open, with the answers of the request.'}
        reading: {$ref: '#/components/schemas/TableReading'}
        bins: {$ref: '#/components/schemas/ImportedBins'}
    RecyclingImportQuestion:
      type: object
      description: Something about a file that only the operator can decide.
      required: [parameter, options]
      properties:
        parameter:
          type: string
          description: |-
            `sheet`, or the question's key in `answers`:
            - `coordinates`: their grid and order.
            - `datum`: `wgs84`, `gcj02` or `bd09`.
            - `materials`: the bins of a row that names none, as material codes separated by colons.
            - `samePlace`: whether such rows at one place count `once`, or `each`.
            - `knownNumber`: whether a known number at another place is an `other` point, or the same one that has `moved`.
            - `existing`: whether to `keep` records that differ from the file and that no import has set, or to `replace` their values.
            - `partial`: `import` accepts a list that its server has cut short.
            - `material.KEY`: the material that an unknown word means, `new:FAMILY` to create one of that name, or `skip`.
            - `litres.CODE`: the volume of a material's bins that have none. Any number up to 50,000 is accepted.
            - `schedule.CODE`: a material's schedule: `times-N` a week, `every-N` weeks, or `none`.
            - `frequency.KEY`: the schedule that an unknown text means.
            - `network`: the ID of the sensors' network, or `skip`.
        options: {type: array, items: {$ref: '#/components/schemas/RecyclingImportOption'}, description: The possible answers. A dry run without an answer assumes the first.}
        answer: {type: string, description: The answer in the request. Absent if it has none.}
    RecyclingImportOption:
      type: object
      description: A possible answer to a question about a file.
      required: [value, label, examples]
      properties:
        value: {type: string, description: The answer.}
        label: {type: string, description: 'The name of the sheet, grid or network. Empty for other answers.'}
        examples: {type: array, items: {$ref: '#/components/schemas/RecyclingImportExample'}, description: Up to three rows of the file.}
    RecyclingImportExample:
      type: object
      description: A row that an answer applies to.
      required: [name, value]
      properties:
        name: {type: string, description: The name in the row.}
        value: {type: string, description: The cell that the question is about.}
    ImportedBins:
      type: object
      description: The bins of a list of points.
      required: [added, sensors, materials, places]
      properties:
        added: {type: integer, format: int32, description: The number of new bins.}
        sensors: {type: integer, format: int32, description: The number of sensors that are connected or changed.}
        materials: {type: array, items: {$ref: '#/components/schemas/ImportedMaterial'}, description: 'The city''s materials, and those that the list or its questions add.'}
        places: {type: array, items: {$ref: '#/components/schemas/GeoPoint'}, description: 'The places of the points, or an even selection of 2,000.'}
    ImportedMaterial:
      type: object
      description: A material of a list of points.
      required: [code, material, isNew, bins, binsPerDay]
      properties:
        code: {type: string, description: The material's code.}
        material: {$ref: '#/components/schemas/Material', description: The material's family.}
        name: {type: string, description: The material's name. Absent if it is that of its family.}
        secondName: {type: string, description: The name in a second language.}
        isNew: {type: boolean, description: The city does not have this material yet. The import creates it if it has bins.}
        bins: {type: integer, format: int32, description: The number of listed bins.}
        binsPerDay: {type: integer, format: int32, description: 'The scheduled visits to the listed bins on an average working day, rounded up.'}
    TableReading: {$ref: 'common.yaml#/components/schemas/TableReading'}
    TableColumn: {$ref: 'common.yaml#/components/schemas/TableColumn'}
    TableSampleRow: {$ref: 'common.yaml#/components/schemas/TableSampleRow'}
    TableSkippedRow: {$ref: 'common.yaml#/components/schemas/TableSkippedRow'}
    PickupItemList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PickupItem'}, description: The items of the catalogue.}
    NewPickupSlot:
      type: object
      additionalProperties: false
      required: [window, capacity]
      properties:
        window: {$ref: '#/components/schemas/TimeWindow', description: The time window in which the crew comes.}
        capacity: {type: integer, format: int32, minimum: 1, maximum: 1000, description: Maximum number of pickups.}
    PickupSlot:
      type: object
      required: [slotId, window, capacity, free, closed]
      properties:
        slotId: {type: string, format: uuid, description: ID of the pickup slot.}
        window: {$ref: '#/components/schemas/TimeWindow', description: The time window in which the crew comes.}
        capacity: {type: integer, format: int32, description: Maximum number of pickups.}
        free: {type: integer, format: int32, description: Number of pickups that can still be booked.}
        closed: {type: boolean, description: A closed slot takes no new bookings.}
        bookableUntil: {type: string, format: date-time, description: 'Pickups must be requested before this time. Default: two hours before the start.'}
        freeCancellationUntil: {type: string, format: date-time, description: 'Until this time, a pickup in this slot can be cancelled without a fee. It may be in the past.'}
        lateFeePercent: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'The fee for a cancellation after `freeCancellationUntil`, as a percentage of what was paid in advance. A pickup that is paid at the door has no fee.'}
    SlotCancellation:
      type: object
      additionalProperties: false
      required: [remedy]
      properties:
        date: {type: string, format: date, description: 'Cancel all slots that start on this day, in the city''s time zone.'}
        slotIds: {type: array, maxItems: 200, items: {type: string, format: uuid}, description: 'The slots to cancel, instead of `date`.'}
        remedy: {type: string, enum: [cancel, move_to_date, move_to_next_free], description: '`cancel`: cancel with a full refund. `move_to_date`: move to the same hours on `toDate`; the slots are opened or enlarged as needed. `move_to_next_free`: move to the first later day with a free place, and cancel if there is none.'}
        toDate: {type: string, format: date, description: 'The new day, for `move_to_date`.'}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: 'Stored in each pickup''s history. Default: none.'}
        preview: {type: boolean, description: 'Only return what would happen. Default: false.'}
    AffectedPickup:
      type: object
      required: [pickupId, window, refund]
      properties:
        pickupId: {type: string, format: uuid, description: 'ID of the pickup.'}
        contact: {type: string, description: 'Contact person, if the pickup has one.'}
        address: {type: string, description: 'The pickup address.'}
        window: {$ref: '#/components/schemas/TimeWindow', description: 'Its slot before the change.'}
        movedTo: {$ref: '#/components/schemas/TimeWindow', description: 'Its new slot. Absent if it is cancelled.'}
        refund: {$ref: '#/components/schemas/Money', description: 'What the resident gets back. Zero for a moved pickup.'}
    SlotCancellationResult:
      type: object
      required: [slotIds, pickups]
      properties:
        slotIds: {type: array, items: {type: string, format: uuid}, description: 'The slots that are cancelled.'}
        pickups: {type: array, items: {$ref: '#/components/schemas/AffectedPickup'}, description: 'Their pickups, in the order of their slots.'}
    PickupHolidays:
      type: object
      required: [followsHolidays, affectedPickups]
      properties:
        followsHolidays: {type: boolean, description: "Whether the slots on the city's holidays are closed, also those that a weekly pattern adds later. A slot that is opened or reopened by itself stays open."}
        affectedPickups: {type: integer, format: int32, description: 'The number of pickups that following the holidays would move or cancel; 0 while they are followed.'}
    PickupHolidaysChoice:
      type: object
      additionalProperties: false
      required: [followsHolidays]
      properties:
        followsHolidays: {type: boolean, description: "Whether the slots on the city's holidays are closed, also those that a weekly pattern adds later. A slot that is opened or reopened by itself stays open."}
        cancelsAtMost: {type: integer, format: int32, minimum: 0, maximum: 100000, default: 0, description: 'The number of pickups that may be cancelled because they cannot move. Default: 0.'}
    HolidayPickups:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: All affected pickups.
          items: {$ref: '#/components/schemas/HolidayPickup'}
    HolidayPickup:
      type: object
      required: [pickupId, start]
      properties:
        pickupId: {type: string, format: uuid, description: The pickup.}
        start: {type: string, format: date-time, description: The start of its slot.}
        newStart: {type: string, format: date-time, description: 'The start of the slot to which it would move. Absent if it would be cancelled.'}
    PickupSlotEdit:
      type: object
      additionalProperties: false
      required: [capacity, closed]
      properties:
        capacity: {type: integer, format: int32, minimum: 1, maximum: 1000, description: Maximum number of pickups.}
        closed: {type: boolean, description: A closed slot takes no new bookings.}
    WeeklyPickupSlots:
      type: object
      additionalProperties: false
      description: Each slot runs from `start` to `end`. If `end` is not after `start`, the slot ends on the next day.
      required: [days, start, end, capacity, weeks]
      properties:
        days: {type: array, minItems: 1, maxItems: 7, items: {$ref: '#/components/schemas/Day'}, description: The days of the week on which a slot starts.}
        start: {$ref: '#/components/schemas/ClockTime', description: 'Start of each slot, in the city''s time zone.'}
        end: {$ref: '#/components/schemas/ClockTime', description: 'End of each slot, in the city''s time zone.'}
        capacity: {type: integer, format: int32, minimum: 1, maximum: 1000, description: Maximum number of pickups in each slot.}
        weeks: {type: integer, format: int32, minimum: 1, maximum: 12, description: How many weeks ahead slots are opened.}
    PickupSlotList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PickupSlot'}, description: The pickup slots.}
        truncated: {type: boolean, description: 'True if the list was cut at its limit. Absent if it is complete.'}
    Standing:
      type: object
      additionalProperties: false
      description: Where the items are located, and how the crew reaches them.
      required: [floor, lift, where, assisted]
      properties:
        floor: {type: integer, format: int32, minimum: -5, maximum: 150, description: 'Number of floors above the street: 0 is the ground floor in every country, and a basement is negative. Without a lift, a carrying fee is charged per floor.'}
        lift: {type: boolean, description: The building has a lift that is large enough for the items.}
        where: {type: string, enum: [kerbside, door, inside], description: Where the crew collects the items.}
        assisted: {type: boolean, description: The resident cannot help to carry the items.}
        note: {type: string, maxLength: 200, description: 'Instructions for the crew. In an amendment, omit it to keep the current value; send an empty string to remove it.'}
    WishedItem:
      type: object
      additionalProperties: false
      required: [code, condition, quantity]
      properties:
        code: {type: string, minLength: 2, maxLength: 40, pattern: '^[a-z][a-z0-9-]{1,39}$', description: Item code in the catalogue.}
        condition: {$ref: '#/components/schemas/PickupCondition'}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 1000, description: Number of items.}
        description: {type: string, maxLength: 80, pattern: '^[^\x00-\x1F]*$', description: 'What the item is, in the resident''s words, for an item that is not listed. It is erased with the pickup''s address. Default: none.'}
        # The idempotency hash of release 0.8.0 includes this list.
        photos: {type: array, maxItems: 0, items: {type: string, maxLength: 0, pattern: '^$'}, description: 'Must be empty. Send `photoIds`.'}
    PickupWish:
      type: object
      additionalProperties: false
      required: [items, standing]
      properties:
        items: {type: array, minItems: 1, maxItems: 50, items: {$ref: '#/components/schemas/WishedItem'}, description: The items to collect.}
        standing: {$ref: '#/components/schemas/Standing'}
        place: {$ref: '#/components/schemas/GeoPoint', description: 'Location of the pickup, for `slotsWithoutCrew`. Default: every crew counts as near enough.'}
    QuotedLine:
      type: object
      required: [line, code, name, condition, quantity, price, credit]
      properties:
        line: {type: integer, format: int32, description: Line number in the pickup.}
        code: {type: string, description: Item code in the catalogue.}
        name: {type: string, description: Name of the item.}
        secondName: {type: string, description: The name in a second language.}
        description: {type: string, description: 'What the item is, in the resident''s words.'}
        condition: {$ref: '#/components/schemas/PickupCondition'}
        quantity: {type: integer, format: int32, description: Number of items.}
        price: {$ref: '#/components/schemas/Money', description: What the resident pays for all items of the line.}
        credit: {$ref: '#/components/schemas/Money', description: What the resident is credited for all items of the line.}
    PickupQuote:
      type: object
      required: [lines, carrying, price, credit, litres, weightGrams]
      properties:
        lines: {type: array, items: {$ref: '#/components/schemas/QuotedLine'}, description: The price and credit of each line.}
        carrying: {$ref: '#/components/schemas/Money', description: 'The carrying fee, which is included in `price`.'}
        price: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'Total price of all lines, including the carrying fee.'}
        credit: {allOf: [{$ref: '#/components/schemas/Money'}], description: Amount credited to the resident on collection.}
        litres: {type: integer, format: int64, description: 'Total volume, in litres.'}
        weightGrams: {type: integer, format: int64, description: 'Total weight, in grams.'}
        slotsWithoutCrew: {type: array, items: {type: string, format: uuid}, description: 'Upcoming slots in which no crew can collect these items at this place. A request for one of them is refused.'}
        refusal: {type: string, description: 'Why no crew can collect the items at any time: `no_crew_for_items`, `place_out_of_reach` or `pickup_too_large`. Absent if one can.'}
    NewPickup:
      type: object
      additionalProperties: false
      required: [place, address, standing, items, slotId]
      properties:
        residentId: {type: string, format: uuid, description: The resident who the pickup is for. Required if the caller is an agent.}
        place: {$ref: '#/components/schemas/GeoPoint', description: Location of the pickup.}
        address: {type: string, minLength: 1, maxLength: 300, pattern: '^[\s\S]*\S[\s\S]*$', description: Address shown to the crew. Erased 30 days after the pickup ends.}
        standing: {$ref: '#/components/schemas/Standing'}
        items: {type: array, minItems: 1, maxItems: 50, items: {$ref: '#/components/schemas/WishedItem'}, description: The items to collect.}
        slotId: {type: string, format: uuid, description: ID of the pickup slot.}
        contact: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$', description: Contact person for the crew. Erased together with the address.}
        phone: {type: string, maxLength: 16, pattern: '^\+[1-9][0-9]{6,14}$', description: 'Phone number that the crew can call, in E.164 format. Erased together with the address. Default: none.'}
        photoIds: {type: array, maxItems: 10, description: IDs of photos stored in dispatch-service., items: {type: string, format: uuid}}
        confirm: {$ref: '#/components/schemas/AgreedPickupTerms'}
    AgreedPickupTerms:
      type: object
      description: >-
        Books the pickup in the same request. It stays `held` if its terms are worse than these, or if `confirmPickup`
        would refuse it. Default: the pickup is only held.
      additionalProperties: false
      required: [payment, maxPrice, minCredit]
      properties:
        payment: {type: string, enum: [credit, at_door], description: Payment method. Only the resident can pay with credit.}
        maxPrice: {$ref: '#/components/schemas/Money', description: The highest price that the resident agreed to.}
        minCredit: {$ref: '#/components/schemas/Money', description: The lowest credit that the resident agreed to.}
    PickupState:
      type: string
      description: >-
        `missed`: the crew did not come, and the pickup is planned again. `not_collected`: `reason` gives the cause. The
        price is refunded for `lapsed` and whenever the city is at fault.
      enum: [held, booked, missed, collected, not_collected, cancelled, expired]
    PickupLine:
      type: object
      required: [line, code, name, condition, quantity, price, credit, photos, state]
      properties:
        line: {type: integer, format: int32, description: Line number in the pickup.}
        code: {type: string, description: Item code in the catalogue.}
        name: {type: string, description: Name of the item.}
        secondName: {type: string, description: The name in a second language.}
        description: {type: string, description: 'What the item is, in the resident''s words.'}
        picture: {type: string, description: The ID of the item's illustration.}
        condition: {$ref: '#/components/schemas/PickupCondition'}
        quantity: {type: integer, format: int32, description: Number of items.}
        price: {$ref: '#/components/schemas/Money', description: What the resident pays for all items of the line.}
        credit: {$ref: '#/components/schemas/Money', description: What the resident is credited for all items of the line.}
        photos: {type: array, items: {type: string}, description: Texts that name photos outside Yike. Only pickups from before release 0.9.0 have them.}
        state: {type: string, enum: [booked, collected, refused], description: '`booked`: awaiting collection. `collected`: the crew took the items. `refused`: the crew left them behind.'}
        reason: {type: string, description: Why the crew refused the line.}
        splitFromLine: {type: integer, format: int32, description: 'If only some items of a line were collected, the rest is a line of its own, and this is the number of the original line.'}
    PickupPayment:
      type: string
      description: >-
        How the pickup is paid: not at all because it is free, with recycling credit, to the crew at the door, or
        through the payment provider.
      enum: [nothing, credit, at_door, provider]
    RecyclingPickup:
      type: object
      required: [pickupId, residentId, place, standing, lines, slotId, window, price, credit, state, createdAt]
      properties:
        pickupId: {type: string, format: uuid, description: ID of the pickup.}
        residentId: {type: string, format: uuid, description: ID of the resident.}
        place: {$ref: '#/components/schemas/GeoPoint', description: Location of the pickup.}
        address: {type: string, description: The pickup address. Absent after it is erased.}
        standing: {$ref: '#/components/schemas/Standing'}
        lines: {type: array, items: {$ref: '#/components/schemas/PickupLine'}, description: The items to collect.}
        slotId: {type: string, format: uuid, description: ID of the pickup slot.}
        window: {$ref: '#/components/schemas/TimeWindow', description: The time window in which the crew comes.}
        price: {$ref: '#/components/schemas/Money', description: 'Total price of the pickup, including the carrying fee.'}
        credit: {$ref: '#/components/schemas/Money', description: Amount credited to the resident on collection.}
        payment: {$ref: '#/components/schemas/PickupPayment'}
        state: {$ref: '#/components/schemas/PickupState'}
        paymentState: {$ref: '#/components/schemas/PickupPaymentState'}
        paymentDue: {$ref: '#/components/schemas/Money', description: 'Amount captured, or to be captured, through the payment provider. Present when `paymentState` is `capturing`, `captured` or `capture_refused`.'}
        checkoutAmount: {$ref: '#/components/schemas/Money', description: 'The amount that was requested by checkout. It is paid once `paymentState` is `authorised`, and whatever is not due in the end is refunded. Absent for other payments.'}
        paymentRefusal: {type: string, description: The payment provider's reason for declining. Present when `paymentState` is `refused` or `capture_refused`.}
        reason: {type: string, x-name: PickupReason, enum: [no_access, refused, lapsed, payment_refused], description: 'Why the pickup is `not_collected`, or why it is `cancelled` without a cancellation request.'}
        heldUntil: {type: string, format: date-time, description: Deadline for confirming a held pickup.}
        movableUntil: {type: string, format: date-time, description: 'Until this time, a booked pickup can be moved to another slot: until `changeableUntil`, or for as long as cancelling it is free. Absent in other states.'}
        changeableUntil: {type: string, format: date-time, description: 'Until this time, the slot and the items of a booked pickup can be changed. Absent in other states.'}
        createdAt: {type: string, format: date-time, description: Time at which the pickup was created.}
        endedAt: {type: string, format: date-time, description: Time at which the pickup ended. Absent until then.}
        contact: {type: string, description: Contact person for the crew. Absent after it is erased.}
        phone: {type: string, description: 'Phone number that the crew can call, in E.164 format. Absent after it is erased.'}
        photoIds: {type: array, description: IDs of the photos. Absent after they are erased., items: {type: string, format: uuid}}
        dueAtDoor: {$ref: '#/components/schemas/Money', description: 'What the resident pays the crew. Present only before the visit, and if it is not zero.'}
        movedByCityAt: {type: string, format: date-time, description: 'When an operator moved the pickup to its slot. The resident can then change it, or cancel it for free, until the slot starts.'}
        replacesPickupId: {type: string, format: uuid, description: 'The earlier pickup whose items this one collects.'}
        replacedByPickupId: {type: string, format: uuid, description: 'The later pickup that collects the remaining items.'}
        crewId: {type: string, format: uuid, description: 'The crew that has the pickup on its route, or visited it.'}
        settlement: {$ref: '#/components/schemas/PickupSettlement', description: 'The money of a pickup that has ended, after all corrections and refunds.'}
    PickupSettlement:
      type: object
      required: [charged, cash, refunded, refundPending, credited]
      properties:
        charged: {$ref: '#/components/schemas/Money', description: 'What was kept of a payment in advance, plus `cash`.'}
        cash: {$ref: '#/components/schemas/Money', description: 'What the resident paid at the door.'}
        refunded: {$ref: '#/components/schemas/Money', description: 'The part of `charged` that was refunded afterwards.'}
        refundPending: {type: boolean, description: 'The payment provider has not completed a refund yet.'}
        credited: {$ref: '#/components/schemas/Money', description: 'The trade-in credit.'}
    PickupPaymentState:
      type: string
      description: >-
        State of the payment at the payment provider, if the pickup is paid through one. `capture_refused`: the provider
        permanently declined to pay the held amount, so the amount due is unpaid and an operator must collect it.
      enum: [pending, authorised, refused, capturing, captured, capture_refused, doubtful, releasing, released, never_held]
    PickupPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/RecyclingPickup'}, description: The pickups on this page.}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    PickupConfirmation:
      type: object
      additionalProperties: false
      required: [payment]
      properties:
        payment: {type: string, enum: [credit, at_door, provider], description: 'Payment method: the resident''s recycling credit, payment to the crew at the door, or the payment provider.'}
        token: {type: string, minLength: 1, maxLength: 200, pattern: '^[!-~]*$', writeOnly: true, description: Payment token from the wallet or card. Required for `provider` without `checkout`.}
        checkout: {type: boolean, description: 'With `provider`, instead of `token`: the pickup stays `held` until the resident completes a checkout (`createPickupCheckout`). Until then it can still be confirmed with `credit` or `at_door`. Default: false.'}
    PickupSearch:
      type: object
      additionalProperties: false
      required: [text]
      properties:
        text: {type: string, minLength: 2, maxLength: 100, pattern: '^.*\S.*$', description: 'What to search for.'}
    PickupChange:
      type: object
      required: [changeId, kind, by, actor, at]
      properties:
        changeId: {type: string, format: uuid, description: 'ID of the change, and the reference of its postings.'}
        kind: {type: string, description: '`moved`, `changed`, `cancelled`, `rebooked`, `corrected`, `refunded` or `adjusted`. More may be added.'}
        by: {type: string, description: '`resident` (or their agent), `operator`, `crew` or `system`.'}
        actor: {type: string, description: 'The user or client that made the change.'}
        reason: {type: string, description: 'The reason given. Erased together with the address.'}
        previousStart: {type: string, format: date-time, description: 'Start of the slot before a move.'}
        previousOutcome: {type: string, description: 'The outcome before a correction: a stop outcome, `lapsed` or `cancelled`.'}
        previousPieces: {type: integer, format: int32, description: 'Number of collected items before a correction.'}
        refunded: {$ref: '#/components/schemas/Money', description: 'What the change refunded. Absent if nothing.'}
        at: {type: string, format: date-time, description: 'Time of the change.'}
    PickupChangeList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PickupChange'}, description: 'The changes, oldest first.'}
    PickupRebooking:
      type: object
      additionalProperties: false
      required: [slotId, reason]
      properties:
        slotId: {type: string, format: uuid, description: 'ID of the slot for the new visit.'}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: 'Stored in the pickup''s history.'}
        free: {type: boolean, description: 'Waive the rest of the price. Default: false.'}
        exceedCapacity: {type: boolean, description: 'For operators: if the slot is full, raise its capacity by one. Default: false.'}
    PickupRefundRequest:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/RefundItem'}, description: 'The items to refund. An item''s ID is its line number, or `carrying`. Default: none.'}
        amount: {$ref: '#/components/schemas/PositiveAmount', description: 'The amount to refund. Default: the price of `items`, or without any the whole refundable amount.'}
        reason: {type: string, enum: [goodwill, late, damage, overcharged, not_at_fault], description: 'Why the money is refunded. `not_at_fault`: the resident did not cause the failed visit or the cancellation.'}
        bearer: {type: string, minLength: 1, maxLength: 20, description: 'Who bears the cost: `city` or `crew`. Default: `city`.'}
    PickupAmendment:
      type: object
      additionalProperties: false
      properties:
        slotId: {type: string, format: uuid, description: 'ID of the new pickup slot. Default: unchanged.'}
        standing: {$ref: '#/components/schemas/Standing'}
        address: {type: string, minLength: 1, maxLength: 300, pattern: '^[\s\S]*\S[\s\S]*$', description: 'The address shown to the crew. Send `place` too if the location changes. Can be changed until the crew''s visit. Default: unchanged.'}
        items: {type: array, description: 'The complete new list of items. If omitted or empty, the items do not change.', maxItems: 50, items: {$ref: '#/components/schemas/WishedItem'}}
        note: {type: string, minLength: 1, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: 'Replaces the note in `standing`. Can be changed until the crew''s visit. Default: unchanged.'}
        contact: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$', description: 'Contact person for the crew. Can be changed until the crew''s visit. Default: unchanged.'}
        phone: {type: string, maxLength: 16, pattern: '^\+[1-9][0-9]{6,14}$', description: 'Phone number that the crew can call, in E.164 format. Can be changed until the crew''s visit. Default: unchanged.'}
        photoIds: {type: array, maxItems: 10, description: 'The complete new list of photo IDs. If omitted or empty, the photos do not change.', items: {type: string, format: uuid}}
        place: {$ref: '#/components/schemas/GeoPoint', description: 'The new location. After `changeableUntil`, a resident can move it by at most 500 m. Default: unchanged.'}
        maxPrice: {$ref: '#/components/schemas/Money', description: 'The highest total price that the resident has agreed to. A rise is paid at the door. Default: a rise is refused for a resident, and waived for an operator.'}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: 'Stored in the pickup''s history. Default: none.'}
        exceedCapacity: {type: boolean, description: 'For operators: if the slot is full, raise its capacity by one. Default: false.'}
        preview: {type: boolean, description: 'Only return the pickup as it would be if the resident agreed to any price. Default: false.'}
    CancelTerms:
      type: object
      required: [cancellable, refund, fee]
      properties:
        cancellable: {type: boolean, description: Whether the pickup can be cancelled now.}
        refund: {$ref: '#/components/schemas/Money', description: Amount refunded if the pickup is cancelled now.}
        fee: {$ref: '#/components/schemas/Money', description: The cancellation fee that applies now.}
        freeUntil: {type: string, format: date-time, description: Time until which cancellation is free.}
        lateFee: {$ref: '#/components/schemas/Money', description: 'The fee that applies after `freeUntil`. Absent without `freeUntil`.'}
    PickupCancellation:
      type: object
      additionalProperties: false
      required: [refund]
      properties:
        refund: {$ref: '#/components/schemas/Money', description: 'The refund that the caller expects, from the cancellation terms.'}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: 'Stored in the pickup''s history. Default: none.'}
    CollectedQuantity:
      type: object
      additionalProperties: false
      required: [line, quantity]
      properties:
        line: {type: integer, format: int32, minimum: 1, maximum: 50, description: 'Line number in the pickup.'}
        quantity: {type: integer, format: int32, minimum: 0, maximum: 1000, description: 'Number of items that were collected, at most as many as were booked.'}
    PickupOutcomeReport:
      type: object
      additionalProperties: false
      required: [outcome]
      properties:
        outcome: {type: string, enum: [collected, partly, refused, no_access], description: 'The result of the visit. `partly`: some lines were refused. `no_access`: the crew could not reach the items.'}
        refusedLines: {type: array, maxItems: 50, description: 'Numbers of the refused lines, for the outcome `partly`.', items: {type: integer, format: int32, minimum: 1, maximum: 50}}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: Why the collection was incomplete or failed.}
        happenedAt: {type: string, format: date-time, description: 'Time of the action, at most 24 hours ago. Default: now.'}
        collectedQuantities: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/CollectedQuantity'}, description: 'For the outcome `partly`: how many items of a line were collected. Default for each line: all.'}
        extraItems: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/WishedItem'}, description: 'Items that were collected without being booked. Their catalogue price is due at the door. Default: none.'}
        cashReceived: {$ref: '#/components/schemas/Money', description: 'The cash that the resident paid, from zero to the price. It lowers what is kept of a payment in advance, and cash above the amount due becomes credit. Default: the amount due at the door.'}
    TimeWindow: {$ref: 'common.yaml#/components/schemas/TimeWindow'}
    NewPlant:
      type: object
      additionalProperties: false
      required: [name, place]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$', description: Name of the plant.}
        secondName: {type: string, maxLength: 80, description: 'The name in a second language. Omit it to keep the current value; send an empty string to remove it.'}
        place: {$ref: '#/components/schemas/GeoPoint', description: Location of the plant.}
    Plant:
      type: object
      required: [plantId, name, place]
      properties:
        plantId: {type: string, format: uuid, description: ID of the plant.}
        name: {type: string, description: Name of the plant.}
        secondName: {type: string, description: The name in a second language.}
        place: {$ref: '#/components/schemas/GeoPoint', description: Location of the plant.}
        retiredAt: {type: string, format: date-time, description: Time at which the plant was retired. Absent for an active plant.}
    PlantList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Plant'}, description: The plants.}
    CrewSkill:
      type: string
      enum: [bulky, appliance, two_persons]
    NewCrew:
      type: object
      additionalProperties: false
      required: [name, depot, plantId, shiftStart, shiftEnd, maxKilograms, maxLitres, materials, skills]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$', description: Name of the crew.}
        secondName: {type: string, maxLength: 80, description: 'The name in a second language. Omit it to keep the current value; send an empty string to remove it.'}
        depot: {$ref: '#/components/schemas/GeoPoint', description: Location at which the crew starts and ends its shift.}
        plantId: {type: string, format: uuid, description: The plant at which the crew unloads.}
        shiftStart: {$ref: '#/components/schemas/ClockTime', description: 'Start of the daily shift, in the city''s time zone.'}
        shiftEnd: {$ref: '#/components/schemas/ClockTime', description: 'End of the daily shift, in the city''s time zone.'}
        breakStart: {$ref: '#/components/schemas/ClockTime', description: 'Start of the break, in the city''s time zone. Default: no break.'}
        breakMinutes: {type: integer, format: int32, minimum: 1, maximum: 240, description: 'Length of the break, in minutes. Must be given together with `breakStart`. Default: no break.'}
        maxKilograms: {type: integer, format: int32, minimum: 1, maximum: 40000, description: 'Maximum load of the vehicle, in kilograms.'}
        maxLitres: {type: integer, format: int32, minimum: 1, maximum: 100000, description: 'Maximum load of the vehicle, in litres before compaction.'}
        materials: {type: array, maxItems: 9, description: The families of the materials that the vehicle may carry together., items: {$ref: '#/components/schemas/Material'}}
        materialCodes: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/MaterialCode'}, description: 'Of a family with a code in this list, the crew takes only the listed materials. Omit it to keep the current value. Default: empty.'}
        weekdays: {type: array, maxItems: 7, items: {$ref: '#/components/schemas/Day'}, description: 'The days on which a shift starts. Omit it, or leave it empty, to keep the current value. Default: every day.'}
        worksOnHolidays: {type: boolean, description: 'The crew also works on the city''s holidays. Omit it to keep the current value. Default: false.'}
        skills: {type: array, maxItems: 3, description: '`appliance`: the crew is licensed to collect appliances. `two_persons`: the crew has two members.', items: {$ref: '#/components/schemas/CrewSkill'}}
    Crew:
      type: object
      required: [crewId, name, depot, plantId, shiftStart, shiftEnd, maxKilograms, maxLitres, materials, skills, shift]
      properties:
        crewId: {type: string, format: uuid, description: ID of the crew.}
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$', description: Name of the crew.}
        secondName: {type: string, description: The name in a second language.}
        depot: {$ref: '#/components/schemas/GeoPoint', description: Location at which the crew starts and ends its shift.}
        plantId: {type: string, format: uuid, description: The plant at which the crew unloads.}
        shiftStart: {$ref: '#/components/schemas/ClockTime', description: 'Start of the daily shift, in the city''s time zone.'}
        shiftEnd: {$ref: '#/components/schemas/ClockTime', description: 'End of the daily shift, in the city''s time zone.'}
        breakStart: {$ref: '#/components/schemas/ClockTime', description: 'Start of the break, in the city''s time zone. Default: no break.'}
        breakMinutes: {type: integer, format: int32, minimum: 1, maximum: 240, description: 'Length of the break, in minutes. Must be given together with `breakStart`. Default: no break.'}
        maxKilograms: {type: integer, format: int32, minimum: 1, maximum: 40000, description: 'Maximum load of the vehicle, in kilograms.'}
        maxLitres: {type: integer, format: int32, minimum: 1, maximum: 100000, description: 'Maximum load of the vehicle, in litres before compaction.'}
        materials: {type: array, maxItems: 9, description: The families of the materials that the vehicle may carry together., items: {$ref: '#/components/schemas/Material'}}
        materialCodes: {type: array, items: {$ref: '#/components/schemas/MaterialCode'}, description: 'Of a family with a code in this list, the crew takes only the listed materials.'}
        weekdays: {type: array, items: {$ref: '#/components/schemas/Day'}, description: The days on which a shift starts.}
        worksOnHolidays: {type: boolean, description: The crew also works on the city's holidays.}
        skills: {type: array, maxItems: 3, description: '`appliance`: the crew is licensed to collect appliances. `two_persons`: the crew has two members.', items: {$ref: '#/components/schemas/CrewSkill'}}
        shift: {type: string, enum: [not_started, started, ended], description: State of today's shift.}
        retiredAt: {type: string, format: date-time, description: Time at which the crew was retired. Absent for an active crew.}
        suspendedFor: {type: string, description: 'Why the crew is off the road. Present only while today''s shift is suspended.'}
    CrewList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Crew'}, description: The crews.}
    CollectionJobState:
      type: string
      description: State of a collection job. `void` means that the pickup was cancelled or has expired, or that the bins are no longer due.
      enum: [open, collected, refused, void]
    CollectionCause:
      type: object
      required: [material, cause]
      properties:
        material: {$ref: '#/components/schemas/Material'}
        cause: {type: string, enum: [full, soon_full, sensor_silent, scheduled, requested], description: 'The most urgent reason: the bin is `full`, `requested` by staff, forecast to be `soon_full`, its level is unknown (`sensor_silent`), or it is `scheduled`.'}
        binId: {type: string, format: uuid, description: ID of the bin.}
        materialCode: {$ref: '#/components/schemas/MaterialCode'}
        materialName: {type: string, description: Name of the material. Absent if it has the name of its family.}
        materialSecondName: {type: string, description: The material's name in a second language.}
        volumeLitres: {type: integer, format: int32, description: 'Volume of the bin, in litres.'}
    CollectionDay:
      type: object
      required: [date, points, emptiedGrams, materials, nextDays, unplannedPickups]
      properties:
        date: {type: string, format: date, description: Today in the city's time zone.}
        points: {type: integer, format: int32, description: 'Number of active recycling points.'}
        emptiedGrams: {type: integer, format: int64, description: 'The weight that crews have taken from points today, partly estimated.'}
        materials: {type: array, items: {$ref: '#/components/schemas/MaterialDay'}, description: Each material that has bins.}
        nextDays: {type: array, items: {$ref: '#/components/schemas/NextCollectionDay'}, description: The seven days after today.}
        unplannedPickups: {type: array, items: {$ref: '#/components/schemas/UnplannedPickup'}, description: Today's pickups that fit into no crew's day.}
        problems: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/ReportedProblem'}, description: 'The 200 newest open problems that crews have reported at points, also on earlier days.'}
        crewsOffRoad: {type: array, items: {$ref: '#/components/schemas/CrewOffRoad'}, description: The crews whose shift is suspended.}
    BinProblem:
      type: string
      description: >-
        What a crew found at a point. An operator sees it until it is closed. `access_blocked` also ends when the bins are
        no longer due, and `vehicle_full` is not shown.
      enum: [access_blocked, wrong_waste, damaged, vehicle_full, hazardous, other]
    ReportedProblem:
      type: object
      required: [stopId, pointId, crewId, problem, photoIds, reportedAt]
      properties:
        stopId: {type: string, format: uuid, description: The stop whose report it is.}
        pointId: {type: string, format: uuid, description: ID of the recycling point.}
        crewId: {type: string, format: uuid, description: ID of the crew.}
        materialCode: {$ref: '#/components/schemas/MaterialCode', description: 'The material of the bins. Absent if the crew had no access to the point.'}
        problem: {$ref: '#/components/schemas/BinProblem'}
        reason: {type: string, description: The crew's own words.}
        photoIds: {type: array, description: IDs of the crew's photos., items: {type: string, format: uuid}}
        reportedAt: {type: string, format: date-time, description: Time of the report.}
    CrewOffRoad:
      type: object
      required: [crewId, name, reason, since, loadedGrams]
      properties:
        crewId: {type: string, format: uuid, description: ID of the crew.}
        name: {type: string, description: Name of the crew.}
        secondName: {type: string, description: The name in a second language.}
        reason: {type: string, description: Why it is off the road.}
        since: {type: string, format: date-time, description: Time at which its shift was suspended.}
        loadedGrams: {type: integer, format: int64, description: 'The load that is still on board, in grams.'}
    DayPoint:
      type: object
      required: [pointId, name, place, materialCodes]
      properties:
        pointId: {type: string, format: uuid, description: ID of the recycling point.}
        name: {type: string, description: Name of the recycling point.}
        secondName: {type: string, description: The name in a second language.}
        place: {$ref: '#/components/schemas/GeoPoint', description: Location of the recycling point.}
        materialCodes: {type: array, items: {$ref: '#/components/schemas/MaterialCode'}, description: The materials of its bins.}
        closed: {type: boolean, description: 'The point is closed now. Default: false.'}
    DayPointList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/DayPoint'}, description: The points.}
    MaterialDay:
      type: object
      description: One material's day. The four states add up to its bins that are due today.
      required: [materialCode, material, bins, emptied, onRoute, laterToday, unplanned, crews, crewsOnShift, issues]
      properties:
        materialCode: {$ref: '#/components/schemas/MaterialCode'}
        material: {$ref: '#/components/schemas/Material'}
        bins: {type: integer, format: int32, description: 'Number of its bins in the city.'}
        emptied: {type: integer, format: int32, description: 'Bins in the state `emptied`.'}
        onRoute: {type: integer, format: int32, description: 'Bins in the state `on_route`.'}
        laterToday: {type: integer, format: int32, description: 'Bins in the state `later_today`.'}
        unplanned: {type: integer, format: int32, description: 'Bins in the state `unplanned`.'}
        crews: {type: integer, format: int32, description: 'Crews that take it and work today.'}
        crewsOnShift: {type: integer, format: int32, description: 'Those of them that are on shift now.'}
        issues: {type: array, items: {$ref: '#/components/schemas/CollectionIssue'}, description: One entry for each reason that concerns any of its bins.}
        materialName: {type: string, description: Name of the material. Absent if it has the name of its family.}
        materialSecondName: {type: string, description: The material's name in a second language.}
        lastVisitAt: {type: string, format: date-time, description: Expected time of today's last visit. Absent if none is planned.}
    CollectionIssueReason:
      type: string
      description: >-
        Why bins need an operator. `no_crew`: no crew takes the material. `urgent_unplanned`: they are full or requested,
        and fit into no crew's day. `too_large`: no vehicle can carry them. `will_not_fit`: other bins that fit into no
        crew's day. `crews_not_started`: the same, while crews are late in starting their shift. `overdue`: they missed a
        scheduled day, and are on no route yet. `no_schedule`: they have neither a schedule nor a device.
      enum: [no_crew, urgent_unplanned, too_large, crews_not_started, will_not_fit, overdue, no_schedule]
    CollectionIssue:
      type: object
      required: [reason, bins, since]
      properties:
        reason: {$ref: '#/components/schemas/CollectionIssueReason'}
        bins: {type: integer, format: int32, description: 'Number of bins.'}
        since: {type: string, format: date-time, description: 'When the first of them became due, or else when its point was added.'}
        crews: {type: integer, format: int32, description: 'For `crews_not_started`: the number of those crews.'}
        workMinutes: {type: integer, format: int32, description: 'For `will_not_fit`: the estimated working time of one crew.'}
    NextCollectionDay:
      type: object
      required: [date, bins, beyondCapacity, isHoliday]
      properties:
        date: {type: string, format: date, description: The day.}
        bins: {type: integer, format: int32, description: 'Number of scheduled visits, without those that are left over from earlier days.'}
        beyondCapacity: {type: integer, format: int32, description: 'An estimate of how many of them will not fit into the shifts.'}
        isHoliday: {type: boolean, description: Whether it is one of the city's holidays.}
    UnplannedPickup:
      type: object
      required: [pickupId, why, raisedAt]
      properties:
        pickupId: {type: string, format: uuid, description: ID of the pickup.}
        why: {$ref: '#/components/schemas/UnplannedWhy'}
        raisedAt: {type: string, format: date-time, description: Time at which its job was created.}
    DueBinState:
      type: string
      description: >-
        `on_route`: it is a stop of a crew's current load. `later_today`: it is in a later load, awaits another attempt,
        or is about to be planned. `unplanned`: it fits into no crew's day.
      enum: [emptied, on_route, later_today, unplanned]
    DueBin:
      type: object
      required: [binId, pointId, materialCode, state, cause, raisedAt]
      properties:
        binId: {type: string, format: uuid, description: ID of the bin.}
        pointId: {type: string, format: uuid, description: ID of its recycling point.}
        materialCode: {$ref: '#/components/schemas/MaterialCode'}
        state: {$ref: '#/components/schemas/DueBinState'}
        cause: {$ref: '#/components/schemas/BinCause'}
        raisedAt: {type: string, format: date-time, description: Time at which its job was created.}
        lateSince: {type: string, format: date, description: The day of a scheduled visit that it has missed.}
        fillPercent: {type: number, format: double, description: 'Its latest level, if that is why it is due.'}
        crewId: {type: string, format: uuid, description: The crew that is expected. It can change.}
        visitAt: {type: string, format: date-time, description: 'When the crew is expected, or when it emptied the bin.'}
        retryAt: {type: string, format: date-time, description: The earliest next attempt after a failed one.}
        unplanned: {$ref: '#/components/schemas/UnplannedWhy'}
        failure: {type: string, description: The reason that a crew gave when it did not empty the bin.}
    DueBinList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/DueBin'}, description: The bins.}
    UnplannedWhy:
      type: string
      description: >-
        Why a job is on no route. `awaits_unloading`: it is planned for later today, after a vehicle has unloaded.
        `out_of_reach`: no crew can get there and back in the time available.
      enum: [no_crew, skills_missing, too_large, out_of_reach, no_time_left, awaits_unloading]
    CollectionJob:
      type: object
      required: [jobId, state, urgency, bins, raisedAt]
      properties:
        jobId: {type: string, format: uuid, description: ID of the collection job.}
        pointId: {type: string, format: uuid, description: The recycling point to empty. Absent for a pickup.}
        pickupId: {type: string, format: uuid, description: The pickup to collect. Absent for a recycling point.}
        state: {$ref: '#/components/schemas/CollectionJobState'}
        urgency: {type: integer, format: int32, description: 'From 1 to 10, where 10 is a full bin or a missed pickup. If not all jobs fit, pickups go first, then full and requested bins, then those that are soon full, and then the others by urgency.'}
        bins: {type: array, items: {$ref: '#/components/schemas/CollectionCause'}, description: 'The bins that need emptying, each with the cause.'}
        unplanned: {$ref: '#/components/schemas/UnplannedWhy'}
        raisedAt: {type: string, format: date-time, description: Time at which the job was created.}
        notBefore: {type: string, format: date-time, description: 'The job is not planned before this time. It is in the future after a failed attempt.'}
    CollectionJobPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CollectionJob'}, description: The collection jobs on this page.}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    StopOutcome:
      type: string
      description: >-
        The result of the visit. `partly`: only a part was collected. `refused`: the crew refused the waste.
        `no_access`: the crew could not reach it.
      enum: [collected, partly, refused, no_access]
    StopItem:
      type: object
      required: [line, name, quantity]
      properties:
        line: {type: integer, format: int32, description: Line number in the pickup.}
        name: {type: string, description: Name of the item.}
        secondName: {type: string, description: The name in a second language.}
        description: {type: string, description: 'What the item is, in the resident''s words.'}
        picture: {type: string, description: The ID of the item's illustration.}
        quantity: {type: integer, format: int32, description: Number of items.}
        twoPersons: {type: boolean, description: Carrying the item takes two people.}
        price: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'This line''s part of `dueAtDoor`, which is not due if the crew leaves the line behind.'}
        collectedQuantity: {type: integer, format: int32, description: 'Number of items that were collected. Absent until the stop is finished.'}
    Stop:
      type: object
      description: A stop at a recycling point, with the materials in its bins, or at a pickup, with its items.
      required: [stopId, jobId, crewId, place, materials, plannedAt, state]
      properties:
        stopId: {type: string, format: uuid, description: ID of the stop.}
        jobId: {type: string, format: uuid, description: ID of the collection job.}
        crewId: {type: string, format: uuid, description: ID of the crew.}
        pointId: {type: string, format: uuid, description: The recycling point to empty. Absent for a pickup.}
        pickupId: {type: string, format: uuid, description: The pickup to collect. Absent for a recycling point.}
        place: {$ref: '#/components/schemas/GeoPoint', description: Location of the stop.}
        name: {type: string, description: 'Name of the point, or of the pickup''s contact person.'}
        secondName: {type: string, description: The point's name in a second language.}
        phone: {type: string, description: 'Phone number of the pickup''s contact person, in E.164 format. Present only while the stop is `planned` or `arrived`.'}
        address: {type: string, description: The pickup address. Absent for a recycling point.}
        note: {type: string, description: The resident's instructions for the crew.}
        standing: {$ref: '#/components/schemas/Standing', description: 'Where the items are located, and whether there is a lift.'}
        materials: {type: array, items: {$ref: '#/components/schemas/Material'}, description: The materials to collect at a recycling point. Empty for a pickup.}
        bins: {type: array, items: {$ref: '#/components/schemas/CollectionCause'}, description: The bins to empty at a recycling point.}
        expectedGrams: {type: integer, format: int64, description: 'For a stop at a point: the weight that its bins probably hold.'}
        weightEstimated: {type: boolean, description: '`weightGrams` is the expected weight, which the crew did not measure.'}
        items: {type: array, items: {$ref: '#/components/schemas/StopItem'}, description: The items to collect for a pickup.}
        dueAtDoor: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'What the resident pays the crew. Absent if the pickup is free, prepaid or was not collected.'}
        plannedAt: {type: string, format: date-time, description: Planned start of the work at the stop.}
        state: {type: string, enum: [planned, arrived, finished, dropped], description: State of the stop. `dropped` means that replanning removed it from the route.}
        outcome: {$ref: '#/components/schemas/StopOutcome'}
        weightGrams: {type: integer, format: int64, description: 'Loaded weight, in grams.'}
        reason: {type: string, description: Why the collection was incomplete or failed.}
        photo: {type: string, description: A text that names a photo outside Yike. Only stops from before release 0.9.0 have it.}
        photoIds: {type: array, description: IDs of the crew's photos., items: {type: string, format: uuid}}
        itemPhotoIds: {type: array, description: IDs of the resident's photos of the items., items: {type: string, format: uuid}}
        finishedAt: {type: string, format: date-time, description: 'Time of the report. Absent until the stop is finished.'}
        correctableUntil: {type: string, format: date-time, description: 'Until this time, the crew can correct its report.'}
        minLikelyGrams: {type: integer, format: int64, description: 'For a stop at a point: a lower weight for emptied bins is probably a typing error. It is still accepted.'}
        maxLikelyGrams: {type: integer, format: int64, description: 'For a stop at a point: a higher weight is probably a typing error. It is still accepted.'}
        arriveFrom: {type: string, format: date-time, description: 'The earliest time at which the crew may arrive at a booked pickup.'}
        obsolete: {type: boolean, description: 'The pickup was cancelled, or moved to a later time, after the crew arrived. The outcome `no_access` then needs no reason or photo: it removes the stop, and returns `pickup_not_booked`. Default: false.'}
    StopReceipt:
      type: object
      required: [stop]
      properties:
        stop: {$ref: '#/components/schemas/Stop', description: The stop that was reported.}
        next: {$ref: '#/components/schemas/Stop', description: The crew's next stop. Absent if none is left.}
    CrewLoad:
      type: object
      required: [kilograms, litres]
      properties:
        kilograms: {type: integer, format: int64, description: 'Weight of the load, in kilograms.'}
        litres: {type: integer, format: int64, description: 'Volume of the load, in litres.'}
    CrewRoute:
      type: object
      required: [crewId, metres, load, stops]
      properties:
        crewId: {type: string, format: uuid, description: ID of the crew.}
        metres: {type: integer, format: int64, description: 'Street distance from the crew''s position via its plant to the depot, in metres.'}
        load: {$ref: '#/components/schemas/CrewLoad', description: What the vehicle carries now.}
        origin: {$ref: '#/components/schemas/GeoPoint', description: 'Where the route starts: the crew''s last finished stop or unloading in this shift, or else its depot.'}
        laterStops: {type: integer, format: int32, description: 'Number of further stops that the latest plan expects the crew to do today, after it has unloaded.'}
        finishedStops: {type: integer, format: int32, description: Number of stops that the crew has finished in this shift.}
        stops: {type: array, items: {$ref: '#/components/schemas/Stop'}, description: 'The stops, in the planned order.'}
        lastStop: {$ref: '#/components/schemas/Stop', description: The stop that the crew finished last in this shift.}
        notices: {type: array, items: {$ref: '#/components/schemas/CrewNotice'}, description: 'What operators and residents changed in this shift, and corrections and charges of the last 7 days. Latest first, at most 100.'}
    CrewNotice:
      type: object
      description: A change to a crew's work that someone else made.
      required: [noticeId, kind, byResident, at]
      properties:
        noticeId: {type: string, format: uuid, description: ID of the notice.}
        kind: {type: string, description: '`pickup_cancelled`, `pickup_moved`, `pickup_changed`, `stop_finished`, `stop_corrected`, `shift_started`, `shift_ended`, `shift_suspended`, `shift_resumed`, `unloaded`, `load_given`, `load_received`, `plant_changed`, `refunded` or `adjusted`. More may be added.'}
        byResident: {type: boolean, description: 'The resident made the change, and not an operator.'}
        at: {type: string, format: date-time, description: Time of the change.}
        jobId: {type: string, format: uuid, description: The collection job of the stop concerned.}
        name: {type: string, description: 'The point''s name or the pickup''s address. After the stop''s shift, a pickup is named by its first item.'}
        secondName: {type: string, description: The name in a second language.}
        reason: {type: string, description: 'The operator''s reason, if any. For a refund, it is the reason code of the request.'}
        outcome: {$ref: '#/components/schemas/StopOutcome', description: The outcome that now counts for a finished or corrected stop.}
        weightGrams: {type: integer, format: int64, description: 'The weight that now counts for that stop, or the weight that was unloaded or transferred.'}
        cash: {$ref: '#/components/schemas/Money', description: The cash that now counts as collected at a finished or corrected pickup.}
        amount: {$ref: '#/components/schemas/Money', description: 'What a refund or an adjustment added to the crew''s account. Negative if the crew pays.'}
    Unloading:
      type: object
      required: [crewId, plantId, kilograms, litres, at]
      properties:
        crewId: {type: string, format: uuid, description: ID of the crew.}
        plantId: {type: string, format: uuid, description: ID of the plant.}
        kilograms: {type: integer, format: int64, description: 'Weight unloaded, in kilograms.'}
        litres: {type: integer, format: int64, description: 'Volume unloaded, in litres.'}
        at: {type: string, format: date-time, description: Time of unloading.}
    UnplannedJob:
      type: object
      required: [jobId, why]
      properties:
        jobId: {type: string, format: uuid, description: ID of the collection job.}
        why: {$ref: '#/components/schemas/UnplannedWhy'}
    RoutePlan:
      type: object
      required: [routes, unplanned]
      properties:
        routes: {type: array, items: {$ref: '#/components/schemas/CrewRoute'}, description: The route of each crew.}
        unplanned: {type: array, items: {$ref: '#/components/schemas/UnplannedJob'}, description: 'Jobs that are on no route, each with the reason.'}
    Deed:
      type: object
      additionalProperties: false
      description: >-
        An action reported by an app that may have been offline. An action reported later takes effect at the time it
        was done.
      properties:
        happenedAt: {type: string, format: date-time, description: 'Time of the action, at most 24 hours ago. Default: now.'}
    StopOutcomeReport:
      type: object
      additionalProperties: false
      required: [outcome]
      properties:
        outcome: {$ref: '#/components/schemas/StopOutcome'}
        weightGrams: {type: integer, format: int64, minimum: 0, maximum: 40000000, description: 'Loaded weight, in grams. Required for a collection at a point.'}
        weightEstimated: {type: boolean, description: 'The weight at a point is an estimate. Default: false.'}
        refusedLines: {type: array, maxItems: 50, items: {type: integer, format: int32, minimum: 1, maximum: 50}, description: 'Numbers of the refused pickup lines, for the outcome `partly`.'}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: Why the collection was incomplete or failed.}
        problem: {$ref: '#/components/schemas/BinProblem', description: 'What the crew found at a point, also if it emptied the bins. Default: `access_blocked` after `no_access`, none after `collected`, and otherwise `other`.'}
        photoIds: {type: array, maxItems: 10, description: IDs of photos stored in dispatch-service., items: {type: string, format: uuid}}
        happenedAt: {type: string, format: date-time, description: 'Time of the action, at most 24 hours ago. Default: now.'}
        collectedQuantities: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/CollectedQuantity'}, description: 'For the outcome `partly`: how many items of a line were collected. Default for each line: all.'}
        extraItems: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/WishedItem'}, description: 'Items that were collected without being booked. Their catalogue price is due at the door. Default: none.'}
        cashReceived: {$ref: '#/components/schemas/Money', description: 'The cash that the resident paid, from zero to the price. It lowers what is kept of a payment in advance, and cash above the amount due becomes credit. Default: the amount due at the door.'}
    OutcomeCorrection:
      type: object
      additionalProperties: false
      description: The complete report that replaces an earlier one.
      required: [outcome, reason]
      properties:
        outcome: {$ref: '#/components/schemas/StopOutcome'}
        weightGrams: {type: integer, format: int64, minimum: 0, maximum: 40000000, description: 'Loaded weight, in grams. Required for a collection at a point.'}
        collectedQuantities: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/CollectedQuantity'}, description: 'For the outcome `partly`: how many items of a line were collected. Default for each line: all.'}
        extraItems: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/WishedItem'}, description: 'Items that were collected without being booked. Their catalogue price is due at the door. Default: none.'}
        cashReceived: {$ref: '#/components/schemas/Money', description: 'The cash that the resident paid, from zero to the price. It lowers what is kept of a payment in advance, and cash above the amount due becomes credit. Default: the amount due at the door.'}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: 'Why the report is corrected. The custody record keeps it, so it must hold no personal data.'}
    CorrectedPickup:
      type: object
      required: [pickupId]
      properties:
        pickupId: {type: string, format: uuid, description: 'ID of the pickup. It is a new one if the items were collected after the pickup had ended without a collection.'}
    ShiftSuspension:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: 'Why the crew leaves the road. It must hold no personal data.'}
    LoadTransfer:
      type: object
      additionalProperties: false
      required: [toCrewId]
      properties:
        toCrewId: {type: string, format: uuid, description: 'The crew that takes over the load.'}
    StopList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Stop'}, description: 'The stops, latest first.'}
    CrewDependents:
      type: object
      required: [pickups]
      properties:
        pickups: {type: array, items: {$ref: '#/components/schemas/AffectedPickup'}, description: 'The pickups that no other crew can serve, soonest first.'}
    WasteStream:
      type: string
      description: 'A kind of waste: a family of materials, bulky waste, or appliances.'
      enum: [paper, plastic, metal, glass, textiles, bulky, appliance, mixed, organic, residual, other]
    CustodyParent:
      type: object
      required: [entryId, hash]
      properties:
        entryId: {type: string, format: uuid, description: ID of the preceding entry.}
        hash: {type: string, description: SHA-256 hash of the preceding entry.}
    CustodyEntry:
      type: object
      required: [entryId, giver, taker, stream, acceptedGrams, refusedGrams, place, at, parents, hash]
      properties:
        entryId: {type: string, format: uuid, description: ID of the entry.}
        giver: {type: string, description: 'The party that handed the waste over, such as `crew:ID`.'}
        taker: {type: string, description: 'The receiving party, such as `plant:ID`.'}
        stream: {$ref: '#/components/schemas/WasteStream'}
        item: {type: string, description: 'The item that was handed over, for bulky waste and appliances.'}
        secondItem: {type: string, description: '`item` in a second language. Only in a certificate, and not covered by `hash`.'}
        pickupId: {type: string, format: uuid, description: 'The pickup that the waste came from, if any.'}
        acceptedGrams: {type: integer, format: int64, description: 'Accepted weight, in grams.'}
        refusedGrams: {type: integer, format: int64, description: 'Refused weight, in grams.'}
        reason: {type: string, description: 'Why waste was refused. A new entry of a pickup has a fixed text here, and the typed one in `note`.'}
        note: {type: string, description: 'The reason that staff typed for an entry of a pickup. It is not covered by `hash`, and is erased with the resident.'}
        redacted: {type: boolean, description: 'Whether `reason` was a typed text that has been erased with the resident. `hash` is unchanged and still links the entry to later ones, but cannot be recomputed. Default: false.'}
        proof: {type: string, description: Reference to a proof in the object store.}
        place: {$ref: '#/components/schemas/GeoPoint', description: Location of the hand-over.}
        at: {type: string, format: date-time, description: Time of the hand-over.}
        parents: {type: array, description: The preceding entries. Loads can be merged and split., items: {$ref: '#/components/schemas/CustodyParent'}}
        hash: {type: string, description: SHA-256 of the entry's fields and of its parents' hashes.}
        reversesEntryId: {type: string, format: uuid, description: 'The wrong entry that this one reverses, for the reason in `reason`. It is also the only parent.'}
    CustodyEntryPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CustodyEntry'}, description: The chain-of-custody entries on this page.}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    CustodyHolder:
      type: object
      required: [party, name]
      properties:
        party: {type: string, description: 'The party, as in `giver` and `taker`.'}
        name: {type: string, description: Name of the crew or plant. A depot has the name of its crew.}
        secondName: {type: string, description: The name in a second language.}
    Certificate:
      type: object
      required: [pickupId, residentId, atPlant, entries]
      properties:
        pickupId: {type: string, format: uuid, description: ID of the pickup.}
        residentId: {type: string, format: uuid, description: ID of the resident.}
        atPlant: {type: boolean, description: All items have reached a plant.}
        entries: {type: array, items: {$ref: '#/components/schemas/CustodyEntry'}, description: The chain of custody of the pickup's items.}
        holders: {type: array, items: {$ref: '#/components/schemas/CustodyHolder'}, description: 'The current names of the crews, depots and plants in `entries`.'}
    StreamBalance:
      type: object
      required: [stream, inGrams, outGrams, stockGrams, refusedGrams, balanced]
      properties:
        stream: {$ref: '#/components/schemas/WasteStream'}
        inGrams: {type: integer, format: int64, description: 'Weight brought to the plant, in grams.'}
        outGrams: {type: integer, format: int64, description: 'Weight passed on by the plant, in grams.'}
        stockGrams: {type: integer, format: int64, description: 'Weight in stock at the plant, in grams.'}
        refusedGrams: {type: integer, format: int64, description: 'Weight brought to the plant and refused, in grams.'}
        balanced: {type: boolean, description: The ledger and the stock agree.}
    PlantBalance:
      type: object
      required: [plantId, streams]
      properties:
        plantId: {type: string, format: uuid, description: ID of the plant.}
        streams: {type: array, items: {$ref: '#/components/schemas/StreamBalance'}, description: The mass balance of each waste stream.}
    NewHandOver:
      type: object
      additionalProperties: false
      required: [giverKind, giverId, takerKind, takerId, stream, acceptedGrams, refusedGrams, place]
      properties:
        giverKind: {type: string, enum: [depot, plant], description: Kind of giver. A depot is identified by its crew's ID.}
        giverId: {type: string, format: uuid, description: 'ID of the giving plant or, for a depot, of its crew.'}
        takerKind: {type: string, enum: [plant, processor], description: 'Kind of receiver: a plant, or an external processor.'}
        takerId: {type: string, format: uuid, description: ID of the receiving plant or processor.}
        stream: {$ref: '#/components/schemas/WasteStream'}
        acceptedGrams: {type: integer, format: int64, minimum: 0, maximum: 1000000000, description: 'Accepted weight, in grams.'}
        refusedGrams: {type: integer, format: int64, minimum: 0, maximum: 1000000000, description: 'Refused weight, in grams.'}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: Why waste was refused. Required if any was refused.}
        proof: {type: string, minLength: 8, maxLength: 200, pattern: '^[A-Za-z0-9][A-Za-z0-9/_.-]{7,199}$', description: Reference to a proof in the object store.}
        place: {$ref: '#/components/schemas/GeoPoint', description: Location of the hand-over.}
    RefusedLoad:
      type: object
      additionalProperties: false
      required: [stream, weightGrams, reason]
      properties:
        stream: {$ref: '#/components/schemas/WasteStream'}
        weightGrams: {type: integer, format: int64, minimum: 1, maximum: 1000000000, description: 'Refused weight, in grams.'}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: Why waste was refused.}
    UnloadReport:
      type: object
      additionalProperties: false
      properties:
        refused: {type: array, maxItems: 7, description: 'Waste that the plant refused. The crew takes it to its depot. Default: none.', items: {$ref: '#/components/schemas/RefusedLoad'}}
        proof: {type: string, minLength: 8, maxLength: 200, pattern: '^[A-Za-z0-9][A-Za-z0-9/_.-]{7,199}$', description: Reference to a proof in the object store.}
        happenedAt: {type: string, format: date-time, description: 'Time of the action, at most 24 hours ago. Default: now.'}
        plantId: {type: string, format: uuid, description: 'The plant at which the crew unloads. Default: the crew''s own plant.'}
    CollectedStream:
      type: object
      required: [stream, kilograms]
      properties:
        stream: {$ref: '#/components/schemas/WasteStream'}
        kilograms: {type: number, format: double, description: 'Weight accepted by plants, in kilograms.'}
    CityFigures:
      type: object
      required: [from, to, collected, overflowHours, kilometres, residents]
      properties:
        from: {type: string, format: date, description: 'First day of the period, in the city''s time zone.'}
        to: {type: string, format: date, description: 'Last day of the period, inclusive.'}
        collected: {type: array, description: 'Weight accepted by plants, per waste stream.', items: {$ref: '#/components/schemas/CollectedStream'}}
        overflowHours: {type: number, format: double, description: 'Total time for which bins were at least 95% full, in hours.'}
        kilometres: {type: number, format: double, description: 'Distance driven by crews, in kilometres.'}
        kilometresPerTonne: {type: number, format: double, description: 'Distance driven per tonne collected, in kilometres.'}
        firstTimeRate: {type: number, format: double, description: Share of ended jobs that needed only one visit.}
        residents: {type: integer, format: int64, description: Number of residents who made a drop-off or had a pickup collected.}
        participationRate: {type: number, format: double, description: '`residents` divided by the city''s number of households. Absent if the number of households is not configured.'}
    GeoPoint: {$ref: 'common.yaml#/components/schemas/GeoPoint'}
    LedgerParty: {$ref: 'common.yaml#/components/schemas/LedgerParty'}
    LedgerAccount: {$ref: 'common.yaml#/components/schemas/LedgerAccount'}
    LedgerAccountPage: {$ref: 'common.yaml#/components/schemas/LedgerAccountPage'}
    LedgerStatement: {$ref: 'common.yaml#/components/schemas/LedgerStatement'}
    LedgerSums: {$ref: 'common.yaml#/components/schemas/LedgerSums'}
    LedgerDay: {$ref: 'common.yaml#/components/schemas/LedgerDay'}
    LedgerLine: {$ref: 'common.yaml#/components/schemas/LedgerLine'}
    LedgerTransferKind: {$ref: 'common.yaml#/components/schemas/LedgerTransferKind'}
    NewLedgerTransfer: {$ref: 'common.yaml#/components/schemas/NewLedgerTransfer'}
    LedgerAmount: {$ref: 'common.yaml#/components/schemas/LedgerAmount'}
    TransferReversal: {$ref: 'common.yaml#/components/schemas/TransferReversal'}
    LedgerTransfer: {$ref: 'common.yaml#/components/schemas/LedgerTransfer'}
    LedgerTransferPage: {$ref: 'common.yaml#/components/schemas/LedgerTransferPage'}
    CheckoutWay: {$ref: 'common.yaml#/components/schemas/CheckoutWay'}
    CheckoutRequest: {$ref: 'common.yaml#/components/schemas/CheckoutRequest'}
    CheckoutAction: {$ref: 'common.yaml#/components/schemas/CheckoutAction'}
    CheckoutRefund: {$ref: 'common.yaml#/components/schemas/CheckoutRefund'}
    Checkout: {$ref: 'common.yaml#/components/schemas/Checkout'}
    FeeTax: {$ref: 'common.yaml#/components/schemas/FeeTax'}
    CheckoutList: {$ref: 'common.yaml#/components/schemas/CheckoutList'}
    TaxLine: {$ref: 'common.yaml#/components/schemas/TaxLine'}
    Money: {$ref: 'common.yaml#/components/schemas/Money'}
    PositiveAmount: {$ref: 'common.yaml#/components/schemas/PositiveAmount'}
    RefundItem: {$ref: 'common.yaml#/components/schemas/RefundItem'}
    RefundPreview: {$ref: 'common.yaml#/components/schemas/RefundPreview'}
    NewAdjustment: {$ref: 'common.yaml#/components/schemas/NewAdjustment'}
    Adjustment: {$ref: 'common.yaml#/components/schemas/Adjustment'}
    AdjustmentList: {$ref: 'common.yaml#/components/schemas/AdjustmentList'}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
    FieldProblem: {$ref: 'common.yaml#/components/schemas/FieldProblem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
