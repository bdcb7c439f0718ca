openapi: 3.1.0
info:
  title: Yike recycling-service
  version: 1.0.0
  summary: Recycling points and their sensors, drop-offs and credit.
  description: |
    A recycling point has a bin for each material; the device in a bin reports how full it is. A resident opens a bin by code,
    the device weighs what was dropped, and the resident is credited at the price list of that time. Weigh-ins beyond the
    limits against fraud are held until an operator has looked at them; nothing is dropped silently.

    | caller | sees |
    |---|---|
    | anybody with a token | points, how full they are, prices |
    | `device:ID` | nothing; reports its readings, openings and weigh-ins |
    | `resident:ID` | its own drop-offs, weigh-ins, credit and pickups |
    | agent | pickups of residents who let it act for them |
    | `crew:ID` | its own route and stops, with the addresses on them |
    | operator | everything |

    A missing role is answered with 403, another's thing with 404, as if it did not exist.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - name: Points
    description: Where what is taken, how full it is, and when it will be full.
  - name: Telemetry
    description: What devices report, and the alarms that come of it.
  - name: DropOffs
    description: Open by code, weigh in, correct and review.
  - name: Credit
    description: What a resident is owed, entry by entry.
  - name: Residents
    description: What other services ask of a resident who is to be forgotten, or wants to see what is known.
  - name: Prices
    description: What a kilogram and a piece are worth, and from when.
  - name: Pickups
    description: 'Bulky waste and appliances: what is taken at what price, when there is room, and a resident''s own.'
  - name: Crews
    description: 'What must be collected, who drives where for it, and to which plant.'
  - name: Custody
    description: Who had what when, from the resident to the plant.
  - name: Figures
    description: What the city collects, as an API and as open data.
  - name: RecyclingSetup
    description: Which recycling services the city has set up.
paths:
  /v1/recycling-services:
    get:
      tags: [RecyclingSetup]
      operationId: getRecyclingServices
      summary: Get the available recycling services
      description: >-
        Any token. Clients use it to offer residents only what the city can carry out, and to show operators what is missing.
      responses:
        '200':
          description: The services as of now.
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
        Role `operator`. One bin for each material; a device is put into each by `registerDevice`.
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
          description: Registered; nothing is known of its bins yet.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
      summary: List recycling points, newest first
      description: >-
        Whoever has a token. A stream whose last reading is older than 30 minutes is `unknown`, never empty.
      parameters:
        - {name: material, in: query, description: Only points that take it., schema: {$ref: '#/components/schemas/Material'}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: Read a recycling point with the forecast of its streams
      description: >-
        Whoever has a token. `fullAt` is missing while too little is known: no fresh reading, or less than a day of history.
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
      summary: Correct a recycling point
      description: >-
        Role `operator`. Name, place and hours, all of them; the bins stay.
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
          description: Edited.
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
  /v1/recycling-points/{pointId}/retire:
    parameters:
      - {$ref: '#/components/parameters/PointId'}
    post:
      tags: [Points]
      operationId: retirePoint
      summary: Close a recycling point for good
      description: >-
        Role `operator`. It is listed no more, nobody drops anything off there, and its devices are retired; what is in its bins is still collected. Retired already, it is answered the same.
      responses:
        '200':
          description: Retired.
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
      summary: Put a device into a bin
      description: >-
        Role `operator`. The device that was in the bin until now is retired: its readings are refused from then on. A client with the party `device:ID` is then made in identity-service.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDevice'}
            example: {material: plastic}
      responses:
        '201':
          description: Registered.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
          description: Retired.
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
        Role `device`, its own only; up to 5,000 in a batch of at most 2 MiB, in any order. A reading sent again is counted as repeated, one that cannot be is refused by itself, and the others are kept. `sentAt` is the device's clock at sending: where it is off by more than 30 seconds, the times of the batch are put right by as much.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReadingBatch'}
            example: {sentAt: '2026-11-23T10:00:05Z', readings: [{measuredAt: '2026-11-23T10:00:00Z', fillPercent: 62.5, weightGrams: 41200, temperatureCelsius: 18.5, tiltDegrees: 1, batteryPercent: 88, door: closed}]}
      responses:
        '200':
          description: What became of them. At least one was kept, or known already.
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
      summary: The key that a device signs with on the way through a fleet bridge
      description: >-
        Role `device`, its own only, or `operator`, who puts it into the device. It is the same each time. What is signed, and how a bridge hands it over, is in `telemetry.asyncapi.yaml`.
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
  /v1/refused-telemetry:
    get:
      tags: [Telemetry]
      operationId: listRefusedTelemetry
      summary: List what was refused of what fleet bridges brought, the latest first
      description: >-
        Role `operator`. A bridge has no answer to read: what cannot be kept is counted here by day, device and reason.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      description: >-
        Role `operator`. At most one alarm of a kind stands at a bin at a time.
      parameters:
        - {name: open, in: query, description: 'Only those that stand, or only those that are over.', schema: {type: boolean}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
    post:
      tags: [DropOffs]
      operationId: openDropOff
      summary: Ask for a code that opens a bin
      description: >-
        Role `resident`. The code is good for ten minutes, at this bin, once. One drop-off at a time.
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
          description: The code to enter at the bin.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
  /v1/drop-offs/{dropOffId}:
    parameters:
      - {$ref: '#/components/parameters/DropOffId'}
    get:
      tags: [DropOffs]
      operationId: getDropOff
      summary: Read a drop-off
      description: >-
        The code is shown to the resident only, and only while it can be entered.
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
      summary: Open the bin by a code
      description: >-
        Role `device`, its own only. Five wrong codes within ten minutes lock the bin for ten minutes. The same code again, while the bin is open for it, is answered the same.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EnteredCode'}
            example: {code: '482913'}
      responses:
        '200':
          description: Open the door.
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
      summary: Weigh in what was dropped
      description: >-
        Role `device`, its own only. Credited at the price valid at `weighedAt`, or held: `reasons` says why. A weigh-in that comes late, because the device had no connection, is taken all the same.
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
          description: Recorded, and credited or held.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
      description: >-
        A resident sees its own, an operator all.
      parameters:
        - {name: state, in: query, description: Only those in this state., schema: {$ref: '#/components/schemas/WeighInState'}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: Read a weigh-in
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
        Role `operator`. What was credited is reversed and credited anew; both stay in the books. Refused if the resident has spent what would have to be taken back.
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
          description: Corrected.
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
      description: >-
        Role `operator`. The same decision again is answered the same.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WeighInReview'}
            example: {decision: release, reason: A whole household moved out}
      responses:
        '200':
          description: Decided.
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
      summary: Read what a resident is owed
      description: >-
        `balance` can be spent; `held` waits for an operator; `reserved` is set aside for orders that have not ended.
      responses:
        '200':
          description: Both balances.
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
      summary: List the entries of a resident's credit, newest first
      description: >-
        Never changed and never deleted; their sum is the balance.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: List what a resident has under way
      description: >-
        Internal, role `service`; the gateway does not route it. Nobody is forgotten before these have ended: pickups, an
        open bin, and credit that is set aside for an order. `until` is when it should be over.
      responses:
        '200':
          description: All of it; empty when nothing is.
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
      summary: Read all that is known of a resident
      description: >-
        Internal, role `service`; the gateway does not route it. A section for each kind of thing, in plain words, for the
        file that residents get of themselves.
      responses:
        '200':
          description: What is known; empty sections of somebody who has never been here.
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
      summary: Set what a kilogram, and a piece, is worth from a time on
      description: >-
        Role `operator`. The price until now ends at that time. Never in the past: what was weighed keeps its price.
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
          description: Set.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
      summary: List prices
      description: >-
        Whoever has a token. By material, the latest first; at most the 200 latest.
      responses:
        '200':
          description: All of them.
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
          description: Set.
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
      summary: Read an item of the catalogue
      description: >-
        Whoever has a token. Also one that is retired.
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
      summary: Put an item into the catalogue
      description: >-
        Role `operator`. Replaces what stood under the code; with `If-Match`, only if nobody has edited it meanwhile. What is booked keeps the terms that it was booked at.
      parameters:
        - {name: If-Match, in: header, required: false, description: 'The `ETag` of the item that was edited.', schema: {type: string, minLength: 3, maxLength: 40}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPickupItem'}
            example: {name: Refrigerator, kind: appliance, litres: 600, weightGrams: 65000, twoPersons: true, terms: [{condition: working, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}}, {condition: broken, price: {amount: 1500, currency: CNY}, credit: {amount: 0, currency: CNY}}]}
      responses:
        '200':
          description: In the catalogue.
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
      summary: Take an item off the catalogue
      description: >-
        Role `operator`. It is listed no more and nobody books it; what is booked is still fetched. `putPickupItem` brings it back. Retired already, it is answered the same.
      responses:
        '200':
          description: Retired.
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
      summary: List what is fetched, and at what price
      description: >-
        Whoever has a token. By code.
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
  /v1/pickup-slots:
    post:
      tags: [Pickups]
      operationId: openPickupSlot
      summary: Open a slot
      description: >-
        Role `operator`. So many pickups at most are booked into it.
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
          description: Opened.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
      summary: List the slots to come, soonest first
      description: >-
        Whoever has a token. At most 200 that have not begun; `free` may be 0.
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
          description: Changed.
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
      summary: Close a slot
      description: >-
        Role `operator`. Nothing is booked into it any more, and what is held in it cannot be confirmed; what is booked stays.
      responses:
        '200':
          description: Closed.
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
  /v1/pickup-quotes:
    post:
      tags: [Pickups]
      operationId: quotePickup
      summary: Ask what a pickup costs, or brings
      description: >-
        Whoever has a token. Nothing is kept: `requestPickup` binds the price.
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
      summary: Ask for a pickup, and hold a slot for it
      description: >-
        By the resident, or an agent whom they let act for them, by a mandate of identity-service. The slot and the price are held for ten minutes; `confirmPickup` books them.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPickup'}
            example: {place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, items: [{code: fridge, condition: working, quantity: 1, photos: [photos/01937f3c.jpg]}], slotId: 01937f3c-0000-7000-8000-00000000bb01}
      responses:
        '201':
          description: Held.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pickup'}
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
        A resident sees its own, an agent those of residents who let it act for them, an operator all.
      parameters:
        - {name: state, in: query, description: Only those in this state., schema: {$ref: '#/components/schemas/PickupState'}}
        - {name: paymentState, in: query, description: 'Only those whose price stands there at the payment provider. Of `capture_refused` what is due is unpaid.', schema: {$ref: '#/components/schemas/PickupPaymentState'}}
        - {name: residentId, in: query, description: 'Only of this resident.', schema: {type: string, format: uuid}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
  /v1/pickups/{pickupId}:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    get:
      tags: [Pickups]
      operationId: getPickup
      summary: Read a pickup
      description: >-
        A resident reads its own, an agent those of residents who let it act for them, an operator any.
      responses:
        '200':
          description: The pickup.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pickup'}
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
      summary: Book what is held
      description: >-
        By the resident, or an agent for them, who says `at_door`: nobody else spends what a resident has. The slot is looked at again. `credit` pays at once from what the resident is owed, `at_door` is paid to the crew; where the price is nothing, nothing is paid. With `provider` the price is held there first: until it is, the pickup stays `held` with `paymentState` `pending`, and no longer than the hold lasts; then it is `booked`, or `cancelled` with the reason `payment_refused`, and its slot is free. What is held is taken when the crew was there. Confirmed already, it is answered the same.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupConfirmation'}
            example: {payment: credit}
      responses:
        '200':
          description: Booked.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pickup'}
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
  /v1/pickups/{pickupId}/amend:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    post:
      tags: [Pickups]
      operationId: amendPickup
      summary: Change a pickup
      description: >-
        By the resident, or an agent or operator for them, until 24 hours before its slot; the address until the crew was there. What is left out stays as it is. Items are priced anew; a price that rises is refused, one that falls is refunded at once; of what a provider holds, less is taken in the end.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupAmendment'}
            example: {slotId: 01937f3c-0000-7000-8000-00000000bb01, standing: {floor: 3, lift: true, where: inside, assisted: false}}
      responses:
        '200':
          description: Changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pickup'}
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
      summary: Ask what a cancellation costs
      description: >-
        Free until 24 hours before the slot, then half of the price until it begins.
      responses:
        '200':
          description: What comes back, and what is kept.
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
        By the resident, or an agent or operator for them. `refund` is what the terms showed: if they have changed meanwhile, nothing is cancelled. Cancelled already, it is answered the same.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupCancellation'}
            example: {refund: {amount: 0, currency: CNY}}
      responses:
        '200':
          description: Cancelled.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pickup'}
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
      summary: Report that nobody came
      description: >-
        By the resident, or an agent or operator for them, from the end of the slot until 48 hours later. It is planned again at once, before all others. Reported already, it is answered the same.
      responses:
        '200':
          description: Planned again.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pickup'}
              examples:
                shown: {$ref: '#/components/examples/MissedPickup'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/MissedConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickups/{pickupId}/outcome:
    parameters:
      - {$ref: '#/components/parameters/PickupId'}
    post:
      tags: [Pickups]
      operationId: recordPickupOutcome
      summary: Record what became of a pickup
      description: >-
        Role `operator`, for a crew whose phone is down. From 15 minutes before the slot, and `no_access` from its beginning on. What is collected is charged and credited: a line that was refused is not. `no_access` costs the price if the crew came in the slot; after it, everything is paid back. The same outcome again is answered the same.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupOutcomeReport'}
            example: {outcome: collected}
      responses:
        '200':
          description: Recorded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pickup'}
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
      description: >-
        Role `operator`. A client with the party `plant:ID` is then made in identity-service.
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
          description: Registered.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
      summary: List the disposal plants
      description: >-
        Role `crew`, `plant` or `operator`. By name.
      responses:
        '200':
          description: All of them.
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
      summary: Read a disposal plant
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
      summary: Correct a disposal plant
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
          description: Edited.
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
      summary: Let a disposal plant go
      description: >-
        Role `operator`. It is listed no more; what it took is still accounted for. Retired already, it is answered the same.
      responses:
        '200':
          description: Retired.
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
        Role `operator`. It drives from `shiftStart` to `shiftEnd`, which may be on the next day, from its depot, by its plant, and back; what is not among its `materials` and `skills` it does not load. A client with the party `crew:ID` is then made in identity-service.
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
          description: Registered.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
      summary: List the crews
      description: >-
        Role `operator`. By name.
      responses:
        '200':
          description: All of them.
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
      summary: Read a crew
      description: >-
        A crew reads itself, an operator any.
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
      summary: Correct a crew
      description: >-
        Role `operator`. All that is known of it, as when it was registered; its route follows.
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
          description: Edited.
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
      summary: Let a crew go
      description: >-
        Role `operator`. It is listed no more and gets no route. Retired already, it is answered the same.
      responses:
        '200':
          description: Retired.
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
      summary: Start the shift of today
      description: >-
        By the crew, or an operator for it. A crew that has not started half an hour after its `shiftStart` gets no route. Started already, it is answered the same.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Deed'}
            example: {happenedAt: '2026-11-23T03:40:00Z'}
      responses:
        '200':
          description: Started.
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
      summary: End the shift of today
      description: >-
        By the crew, or an operator for it. What is left on its route is planned anew. Ended already, it is answered the same.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Deed'}
            example: {happenedAt: '2026-11-23T03:40:00Z'}
      responses:
        '200':
          description: Ended.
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
      summary: Read what a crew still has to do today, in its order
      description: >-
        A crew reads its own, an operator every one's. The first stop is the next one.
      responses:
        '200':
          description: The route; without stops when there is nothing to do.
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
  /v1/crews/{crewId}/unload:
    parameters:
      - {$ref: '#/components/parameters/CrewId'}
    post:
      tags: [Crews]
      operationId: unload
      summary: Unload at the plant
      description: >-
        By the crew, or an operator for it. All that is loaded: what the plant refuses goes to the depot. The vehicle is empty then, and goes on.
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
          description: Unloaded.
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
        Role `operator`. One for each point with a bin that is full, or will be within 12 hours, and one for each pickup. `unplanned` says why a job is on no route.
      parameters:
        - {$ref: '#/components/parameters/JobStateFilter'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
  /v1/route-plans:
    post:
      tags: [Crews]
      operationId: planRoutes
      summary: Plan the routes of all crews anew
      description: >-
        Role `operator`. It happens by itself within 10 seconds of a new job. Where a crew is, or is on its way to, and what it has loaded, stays as it is.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '201':
          description: Planned.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
      summary: Arrive at a stop
      description: >-
        By the crew, or an operator for it. At a pickup from 15 minutes before its slot. Arrived already, it is answered the same. A stop that was `dropped` is the crew's again if it was there before anybody else, as a crew is whose page was offline: what it loads counts, and nobody else is sent.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Deed'}
            example: {happenedAt: '2026-11-23T03:40:00Z'}
      responses:
        '200':
          description: Arrived.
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
  /v1/stops/{stopId}/finish:
    parameters:
      - {$ref: '#/components/parameters/StopId'}
    post:
      tags: [Crews]
      operationId: finishStop
      summary: Say how it went
      description: >-
        By the crew, or an operator for it. At a point, `collected` and `refused` end the job, and it is planned again after `partly` and `no_access`. At a pickup every outcome is its end. The same outcome again is answered the same. `next` is where to go now.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StopOutcomeReport'}
            example: {outcome: collected, weightGrams: 86000}
      responses:
        '200':
          description: Recorded.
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
      summary: Read where the items of a pickup went
      description: >-
        By the resident, or an operator. Every hand-over from the door to the plant, each with the hashes of those before it.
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
      summary: The same as a page to read and print
      description: >-
        By the resident, or an operator.
      responses:
        '200':
          description: A page.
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
      summary: List the hand-overs to and from a plant, newest first
      description: >-
        A plant reads its own, an operator all.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: Check the balance of a plant
      description: >-
        A plant reads its own, an operator all. What came in is what went out, what is in stock and what was refused; `balanced` says whether the books and the stock agree.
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
      summary: Hand something over
      description: >-
        A plant what it has, an operator for a depot besides. What a crew collects and unloads is written by itself.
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
          description: Written, for good.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
      summary: Read the figures of the city
      description: >-
        Whoever has a token. By days of the city. Overflow is known of the last 35 days.
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
      responses:
        '200':
          description: The figures.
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
      summary: The figures of the city as CSV
      description: >-
        Nobody needs a token.
      security: []
      parameters:
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
      responses:
        '200':
          description: RFC 4180, with a header line.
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
      summary: The recycling points as GeoJSON
      description: >-
        Nobody needs a token. RFC 7946; a stream whose last reading is older than 30 minutes is `unknown`.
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
components:
  headers:
    ETag:
      description: Version of the representation, for `If-Match`.
      schema: {type: string}
      example: '"7"'
  parameters:
    PlantId: {name: plantId, in: path, required: true, description: The plant., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000bc04}
    From: {name: from, in: query, required: true, description: 'The first day.', schema: {type: string, format: date}, example: '2026-11-01'}
    To: {name: to, in: query, required: true, description: 'The last day; at most 366 after the first.', schema: {type: string, format: date}, example: '2026-11-23'}
    CrewId: {name: crewId, in: path, required: true, description: The crew., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000bc01}
    StopId: {name: stopId, in: path, required: true, description: The stop., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000bc03}
    JobStateFilter: {name: state, in: query, description: Only those in this state., schema: {$ref: '#/components/schemas/CollectionJobState'}}
    PickupId: {name: pickupId, in: path, required: true, description: The pickup., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000bb02}
    SlotId: {name: slotId, in: path, required: true, description: The slot., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000bb01}
    ItemCode: {name: itemCode, in: path, required: true, description: The item's code., schema: {type: string, minLength: 2, maxLength: 40, pattern: '^[a-z][a-z0-9-]{1,39}$'}, example: fridge}
    PointId: {name: pointId, in: path, required: true, description: The point., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000b101}
    DeviceId: {name: deviceId, in: path, required: true, description: The device., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000b201}
    DropOffId: {name: dropOffId, in: path, required: true, description: The drop-off., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000b301}
    WeighInId: {name: weighInId, in: path, required: true, description: The weigh-in., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000b401}
    ResidentId: {name: residentId, in: path, required: true, description: The resident., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-00000000b501}
  responses:
    Stale:
      description: >-
        The representation was edited meanwhile (`stale`); read it again.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:stale', title: 'It was edited meanwhile', status: 412, code: stale}
    PlantInUse:
      description: >-
        `plant_in_use`: crews unload there.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:plant_in_use', title: 'Crews unload there', status: 409, code: plant_in_use}
    CrewAtWork:
      description: >-
        `shift_under_way`; `crew_loaded`: it has not unloaded.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:shift_under_way', title: 'The crew is at work', status: 409, code: shift_under_way}
    HoursRefused:
      description: >-
        `hours_overlap`: two openings have a minute in common.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:hours_overlap', title: 'Opening hours overlap', status: 422, code: hours_overlap}
    HappenedAtRefused:
      description: >-
        `happened_at_invalid`: in the future, more than 24 hours ago, or before what was done last.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:happened_at_invalid', title: 'It cannot have been then', status: 422, code: happened_at_invalid, fields: [{field: 'happenedAt', code: happened_at_invalid}]}
    CertificateConflict:
      description: >-
        `pickup_not_collected`: there is nothing to certify yet.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:pickup_not_collected', title: 'The pickup is not collected', status: 409, code: pickup_not_collected}
    HandOverConflict:
      description: >-
        `stock_insufficient`: the giver has less; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:stock_insufficient', title: 'The giver has less than that', status: 409, code: stock_insufficient}
    UnloadRefused:
      description: >-
        `more_than_loaded`: more was refused than was loaded; `stream_twice`; `happened_at_invalid`; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:more_than_loaded', title: 'More was refused than was loaded', status: 422, code: more_than_loaded, fields: [{field: 'refused[0].weightGrams', code: more_than_loaded}]}
    HandOverRefused:
      description: >-
        `reason_required`: why it was refused; `nothing_handed_over`; `giver_unknown`; `taker_unknown`; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:nothing_handed_over', title: 'Nothing is handed over', status: 422, code: nothing_handed_over, fields: [{field: 'acceptedGrams', code: nothing_handed_over}]}
    PeriodRefused:
      description: >-
        `period_refused`: it ends before it begins, or is longer than 366 days.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:period_refused', title: 'The period ends before it begins', status: 422, code: period_refused, fields: [{field: 'to', code: period_refused}]}
    CrewRefused:
      description: >-
        `shift_ends_first`: the shift ends before it begins, or on the next day after more than 16 hours; `break_outside_shift`; `break_incomplete`: `breakStart` and `breakMinutes` belong together; `plant_unknown`; `nothing_loaded`: neither materials nor skills for things; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:shift_ends_first', title: 'The shift ends before it begins', status: 422, code: shift_ends_first, fields: [{field: 'shiftEnd', code: shift_ends_first}]}
    ShiftConflict:
      description: >-
        `shift_ended`: it has ended for today; `shift_not_started`; `crew_retired`; `stop_under_way`: finish it first; `crew_loaded`: unload first.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:shift_ended', title: 'The shift has ended', status: 409, code: shift_ended}
    UnloadConflict:
      description: >-
        `nothing_loaded`; `stop_under_way`: finish it first; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:nothing_loaded', title: 'Nothing is loaded', status: 409, code: nothing_loaded}
    PlanConflict:
      description: >-
        `planning_under_way`: somebody plans right now; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:planning_under_way', title: 'Somebody plans right now', status: 409, code: planning_under_way}
    StopConflict:
      description: >-
        `stop_finished`: with another outcome, or it was taken from the crew, and there is nothing to do any more; `crew_elsewhere`: it is at another stop; `shift_not_started`; `stop_not_arrived`; `too_early`: the slot of the pickup has not begun; `pickup_not_booked`: it was cancelled meanwhile, go on.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:stop_finished', title: 'The stop is finished', status: 409, code: stop_finished}
    FinishRefused:
      description: >-
        `weight_required`: of what was collected at a point; `reason_required` and `photo_required`: why it was not, or not all; `lines_required`, `line_unknown`, `lines_all_refused`: which lines of a pickup were refused; `happened_at_invalid`: before the arrival, in the future, or more than 24 hours ago.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:weight_required', title: 'How much was collected?', status: 422, code: weight_required, fields: [{field: 'weightGrams', code: weight_required}]}
    ItemRefused:
      description: >-
        `terms_twice`: two terms for one condition; `price_and_credit`: an item costs or brings something, not both; `amount_negative`; `currency_unknown`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:price_and_credit', title: 'An item costs or brings something', status: 422, code: price_and_credit, fields: [{field: 'terms[0].credit', code: price_and_credit}]}
    SlotRefused:
      description: >-
        `slot_in_past`; `slot_too_short`: it ends before it begins, or lasts less than 30 minutes or more than 24 hours; `slot_too_far`: more than 90 days ahead; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:slot_in_past', title: 'A slot begins in the future', status: 422, code: slot_in_past, fields: [{field: 'window.start', code: slot_in_past}]}
    WeeklySlotsRefused:
      description: >-
        `slot_too_short`: a slot lasts less than 30 minutes; `slot_too_far`: the last slot is further ahead than the city allows (90 days by default). No slot is opened.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:slot_too_short', title: 'A slot lasts 30 minutes to 24 hours', status: 422, code: slot_too_short, fields: [{field: 'end', code: slot_too_short}]}
    SlotEditConflict:
      description: >-
        `capacity_below_booked`: the slot has more pickups than the new capacity.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:capacity_below_booked', title: 'The slot has more pickups than that', status: 409, code: capacity_below_booked}
    PickupRefused:
      description: >-
        `item_unknown`: not in the catalogue, or not in this condition; `too_many_items`: more than 20 in all; `slot_unknown`; `slot_too_soon`: it begins within two hours, or has begun; `resident_required`: the token is not of exactly one resident, and none is named; `mandate_required`: the one who is named does not let the caller act for them; `nothing_to_change`; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:item_unknown', title: 'The catalogue has no such item', status: 422, code: item_unknown, fields: [{field: 'items[0].code', code: item_unknown}]}
    PickupConflict:
      description: >-
        `slot_full`; `slot_closed`; `too_many_pickups`: the resident has three under way; `resident_forgotten`; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:slot_full', title: 'The slot is full', status: 409, code: slot_full}
    ConfirmRefused:
      description: >-
        `payment_method_not_offered`: there is no payment provider here, or an agent would spend what the resident has; `token_required`: nothing to pay with there.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:token_required', title: 'There is nothing to pay with', status: 422, code: token_required, fields: [{field: token, code: token_required}]}
    ConfirmConflict:
      description: >-
        `hold_expired`: it was held too long ago; `slot_closed`; `slot_too_soon`; `credit_insufficient`: the resident is owed less than the price; `payment_under_way`: the provider has been asked to hold the price; `pickup_ended`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:hold_expired', title: 'The slot is held no more', status: 409, code: hold_expired}
    AmendConflict:
      description: >-
        `amend_too_late`: within 24 hours of the slot; `price_rises`: cancel and book anew; `slot_full`; `slot_closed`; `pickup_not_booked`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:amend_too_late', title: 'It is too late to change it', status: 409, code: amend_too_late}
    CancelConflict:
      description: >-
        `terms_changed`: another amount would come back; `pickup_not_cancellable`: its slot has begun, or it has ended.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:terms_changed', title: 'The terms have changed', status: 409, code: terms_changed}
    MissedConflict:
      description: >-
        `slot_not_over`; `report_too_late`: more than 48 hours after the slot; `crew_was_there`: the crew has reported what it found; `pickup_not_booked`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:slot_not_over', title: 'The slot is not over yet', status: 409, code: slot_not_over}
    OutcomeConflict:
      description: >-
        `too_early`: the slot has not begun; `pickup_not_booked`: it is not booked, or has ended otherwise.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:pickup_not_booked', title: 'The pickup is not booked', status: 409, code: pickup_not_booked}
    OutcomeRefused:
      description: >-
        `reason_required`: why it was not, or not all, collected; `line_unknown`; `lines_required`: which lines were refused; `lines_all_refused`: then the outcome is `refused`; `happened_at_invalid`: in the future, or more than 24 hours ago.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:reason_required', title: 'Why was it not, or not all?', status: 422, code: reason_required, fields: [{field: 'reason', code: reason_required}]}
    KeyInProgress:
      description: >-
        The first call with this key is in progress (`idempotency_key_in_progress`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_in_progress', title: The first call with this key is in progress, status: 409, code: idempotency_key_in_progress}
    KeyReused:
      description: >-
        The key was used with another body (`idempotency_key_reused`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_reused', title: The key was used with another body, status: 422, code: idempotency_key_reused}
    PointRefused:
      description: >-
        `material_twice`: one bin for each material; `hours_overlap`: two openings of a day overlap, or one ends before it begins; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:material_twice', title: A material stands there twice, status: 422, code: material_twice, fields: [{field: 'streams[1].material', code: material_twice}]}
    DeviceRefused:
      description: >-
        `material_unknown`: the point has no bin for it; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:material_unknown', title: The point does not take this material, status: 422, code: material_unknown, fields: [{field: 'material', code: material_unknown}]}
    DeviceRetired:
      description: >-
        `device_retired`: another device is in the bin now.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:device_retired', title: Another device is in the bin now, status: 409, code: device_retired}
    ReadingsRefused:
      description: >-
        None of the readings could be kept (`readings_refused`); each field with its code: `fill_out_of_range` (0 to 100), `weight_negative`, `temperature_out_of_range` (-60 to 300), `tilt_out_of_range` (0 to 180), `battery_out_of_range` (0 to 100), `measured_too_long_ago` (30 days), `measured_in_future`, `nothing_measured`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:readings_refused', title: None of the readings can be kept, status: 422, code: readings_refused}
    DropOffConflict:
      description: >-
        `drop_off_under_way`: the resident has another; `point_closed`: outside its hours; `bin_without_device`; `material_not_priced`; `resident_forgotten`; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:drop_off_under_way', title: Another drop-off is under way, status: 409, code: drop_off_under_way}
    DropOffRefused:
      description: >-
        `point_unknown`; `material_unknown`: the point does not take it; `resident_required`: the token is not of exactly one resident; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:point_unknown', title: No such point, status: 422, code: point_unknown, fields: [{field: 'pointId', code: point_unknown}]}
    CodeLocked:
      description: >-
        `code_locked`: too many wrong codes, the bin opens again in ten minutes at most; `device_retired`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:code_locked', title: Too many wrong codes, status: 409, code: code_locked}
    WrongCode:
      description: >-
        `wrong_code`: not of this bin, used, or too old; the try is counted.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:wrong_code', title: The code opens nothing here, status: 422, code: wrong_code, fields: [{field: 'code', code: wrong_code}]}
    WeighInConflict:
      description: >-
        `drop_off_not_opened`: no code was entered; `drop_off_weighed`: it has its weigh-in already; `device_retired`; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:drop_off_weighed', title: It was weighed already, status: 409, code: drop_off_weighed}
    WeighInRefused:
      description: >-
        `drop_off_unknown`: none at this bin; `weighed_too_early`: before the bin was opened; `weighed_in_future`; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:weighed_in_future', title: Weighed in the future, status: 422, code: weighed_in_future, fields: [{field: 'weighedAt', code: weighed_in_future}]}
    CorrectionConflict:
      description: >-
        `weigh_in_held`: review it first; `weigh_in_refused`: nothing was credited; `credit_spent`: what would be taken back is spent; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:credit_spent', title: The credit is spent already, status: 409, code: credit_spent}
    ReviewConflict:
      description: >-
        `weigh_in_not_held`: it never was; `weigh_in_reviewed`: another decision was taken.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:weigh_in_reviewed', title: It was decided already, status: 409, code: weigh_in_reviewed}
    PriceRefused:
      description: >-
        `valid_from_past`; `valid_from_not_last`: a later price is set already; `price_negative`; `price_too_high`; `currency_unknown`; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:valid_from_past', title: A price begins in the future, status: 422, code: valid_from_past, fields: [{field: 'validFrom', code: valid_from_past}]}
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
    JobPage: {value: {items: [{jobId: 01937f3c-0000-7000-8000-00000000bc02, pointId: 01937f3c-0000-7000-8000-00000000b101, state: open, urgency: 10, bins: [{material: plastic, cause: full}], raisedAt: '2026-11-23T00:00:00Z'}]}}
    ArrivedStop: {value: {stop: {stopId: 01937f3c-0000-7000-8000-00000000bc03, jobId: 01937f3c-0000-7000-8000-00000000bc02, crewId: 01937f3c-0000-7000-8000-00000000bc01, pointId: 01937f3c-0000-7000-8000-00000000b101, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, materials: [plastic], plannedAt: '2026-11-23T01:12:00Z', state: arrived}}}
    FinishedStop: {value: {stop: {stopId: 01937f3c-0000-7000-8000-00000000bc03, jobId: 01937f3c-0000-7000-8000-00000000bc02, crewId: 01937f3c-0000-7000-8000-00000000bc01, pointId: 01937f3c-0000-7000-8000-00000000b101, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, materials: [plastic], plannedAt: '2026-11-23T01:12:00Z', state: finished, outcome: collected, weightGrams: 86000}}}
    Unloading: {value: {crewId: 01937f3c-0000-7000-8000-00000000bc01, plantId: 01937f3c-0000-7000-8000-00000000bc04, kilograms: 86, litres: 240, at: '2026-11-23T04:00:00Z'}}
    PickupItem: {value: {code: fridge, name: Refrigerator, kind: appliance, litres: 600, weightGrams: 65000, twoPersons: true, terms: [{condition: working, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}}, {condition: broken, price: {amount: 1500, currency: CNY}, credit: {amount: 0, currency: CNY}}]}}
    PickupItems: {value: {items: [{code: fridge, name: Refrigerator, kind: appliance, litres: 600, weightGrams: 65000, twoPersons: true, terms: [{condition: working, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}}, {condition: broken, price: {amount: 1500, currency: CNY}, credit: {amount: 0, currency: CNY}}]}]}}
    PickupSlot: {value: {slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, capacity: 8, free: 5, closed: false}}
    PickupSlots: {value: {items: [{slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, capacity: 8, free: 5, closed: false}]}}
    PickupQuote: {value: {lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}}], carrying: {amount: 0, currency: CNY}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, litres: 600, weightGrams: 65000}}
    HeldPickup: {value: {pickupId: 01937f3c-0000-7000-8000-00000000bb02, residentId: 01937f3c-0000-7000-8000-00000000b501, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, photos: [photos/01937f3c.jpg], state: booked}], slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, state: held, createdAt: '2026-11-23T10:00:00Z', heldUntil: '2026-11-23T10:10:00Z'}}
    BookedPickup: {value: {pickupId: 01937f3c-0000-7000-8000-00000000bb02, residentId: 01937f3c-0000-7000-8000-00000000b501, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, photos: [photos/01937f3c.jpg], state: booked}], slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, state: booked, createdAt: '2026-11-23T10:00:00Z', payment: nothing}}
    PickupPage: {value: {items: [{pickupId: 01937f3c-0000-7000-8000-00000000bb02, residentId: 01937f3c-0000-7000-8000-00000000b501, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, photos: [photos/01937f3c.jpg], state: booked}], slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, state: booked, createdAt: '2026-11-23T10:00:00Z', payment: nothing}]}}
    CancelledPickup: {value: {pickupId: 01937f3c-0000-7000-8000-00000000bb02, residentId: 01937f3c-0000-7000-8000-00000000b501, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, photos: [photos/01937f3c.jpg], state: booked}], slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, state: cancelled, createdAt: '2026-11-23T10:00:00Z', payment: nothing, endedAt: '2026-11-24T10:00:00Z'}}
    CollectedPickup: {value: {pickupId: 01937f3c-0000-7000-8000-00000000bb02, residentId: 01937f3c-0000-7000-8000-00000000b501, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, photos: [photos/01937f3c.jpg], state: booked}], slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, state: collected, createdAt: '2026-11-23T10:00:00Z', payment: nothing, endedAt: '2026-11-26T03:00:00Z'}}
    MissedPickup: {value: {pickupId: 01937f3c-0000-7000-8000-00000000bb02, residentId: 01937f3c-0000-7000-8000-00000000b501, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: 'Lane 88, house 5, room 301', standing: {floor: 3, lift: true, where: inside, assisted: false}, lines: [{line: 1, code: fridge, name: Refrigerator, condition: working, quantity: 1, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, photos: [photos/01937f3c.jpg], state: booked}], slotId: 01937f3c-0000-7000-8000-00000000bb01, window: {start: '2026-11-26T01:00:00Z', end: '2026-11-26T05:00:00Z'}, price: {amount: 0, currency: CNY}, credit: {amount: 5000, currency: CNY}, state: missed, createdAt: '2026-11-23T10:00:00Z', payment: nothing}}
    CancelTerms: {value: {cancellable: true, refund: {amount: 0, currency: CNY}, fee: {amount: 0, currency: CNY}, freeUntil: '2026-11-25T01:00:00Z'}}
    Point: {value: {pointId: 01937f3c-0000-7000-8000-00000000b101, name: Compound gate, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, streams: [{material: plastic, volumeLitres: 240, state: unknown}, {material: paper, volumeLitres: 240, state: unknown}], hours: [{day: mon, opens: '06:00', closes: '22:00'}], registeredAt: '2026-11-20T08:00:00Z'}}
    PointWithForecast: {value: {pointId: 01937f3c-0000-7000-8000-00000000b101, name: Compound gate, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, streams: [{material: plastic, volumeLitres: 240, state: known, fillPercent: 62.5, weightGrams: 41200, lastReportedAt: '2026-11-23T10:00:00Z', ageSeconds: 30, fullAt: {at: '2026-11-23T19:30:00Z', earliest: '2026-11-23T17:10:00Z', latest: '2026-11-23T23:00:00Z', errorPercent: 4.5, hoursKnown: 160}}, {material: paper, volumeLitres: 240, state: unknown}], hours: [{day: mon, opens: '06:00', closes: '22:00'}], registeredAt: '2026-11-20T08:00:00Z'}}
    PointPage: {value: {items: [{pointId: 01937f3c-0000-7000-8000-00000000b101, name: Compound gate, place: {lat: 31.2304, lng: 121.4737, datum: wgs84}, streams: [{material: plastic, volumeLitres: 240, state: known, fillPercent: 62.5, weightGrams: 41200, lastReportedAt: '2026-11-23T10:00:00Z', ageSeconds: 30}, {material: paper, volumeLitres: 240, state: unknown}], hours: [{day: mon, opens: '06:00', closes: '22:00'}], registeredAt: '2026-11-20T08:00:00Z'}]}}
    Device: {value: {deviceId: 01937f3c-0000-7000-8000-00000000b201, pointId: 01937f3c-0000-7000-8000-00000000b101, material: plastic, registeredAt: '2026-11-20T08:00:00Z'}}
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
      enum: [paper, plastic, metal, glass, textiles]
    Day:
      type: string
      enum: [mon, tue, wed, thu, fri, sat, sun]
    ClockTime:
      type: string
      pattern: '^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$'
      description: Local time of the city.
    WeighInState:
      type: string
      description: '`held` waits for an operator, who makes it `released` or `refused`.'
      enum: [credited, held, released, refused]
    PointHours:
      type: object
      additionalProperties: false
      description: From `opens` to `closes`; where `closes` is not after `opens`, it is on the next day.
      required: [day, opens, closes]
      properties:
        day: {$ref: '#/components/schemas/Day'}
        opens: {$ref: '#/components/schemas/ClockTime'}
        closes: {$ref: '#/components/schemas/ClockTime'}
    NewStream:
      type: object
      additionalProperties: false
      required: [material, volumeLitres]
      properties:
        material: {$ref: '#/components/schemas/Material'}
        volumeLitres: {type: integer, format: int32, minimum: 1, maximum: 50000}
    NewPoint:
      type: object
      additionalProperties: false
      required: [name, place, streams]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$'}
        place: {$ref: '#/components/schemas/GeoPoint'}
        streams: {type: array, minItems: 1, maxItems: 5, items: {$ref: '#/components/schemas/NewStream'}}
        hours: {type: array, maxItems: 28, description: Always open without them., items: {$ref: '#/components/schemas/PointHours'}}
    PointEdit:
      type: object
      additionalProperties: false
      required: [name, place]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$'}
        place: {$ref: '#/components/schemas/GeoPoint'}
        hours: {type: array, maxItems: 28, description: Always open without them., items: {$ref: '#/components/schemas/PointHours'}}
    FullAt:
      type: object
      description: When the bin will be full if every hour brings what that hour of the week usually does (a mean whose outliers are capped).
      required: [at, earliest, latest, errorPercent, hoursKnown]
      properties:
        at: {type: string, format: date-time}
        earliest: {type: string, format: date-time, description: One standard error sooner.}
        latest: {type: string, format: date-time, description: One standard error later; at most four weeks ahead.}
        errorPercent: {type: number, format: double, description: "Standard error of an hour, in percent of the bin, by the median absolute deviation."}
        hoursKnown: {type: integer, format: int32, description: How many hours of the last four weeks it rests on.}
    BinStream:
      type: object
      required: [material, volumeLitres, state]
      properties:
        material: {$ref: '#/components/schemas/Material'}
        volumeLitres: {type: integer, format: int32}
        state: {type: string, enum: [known, unknown], description: '`unknown` says nothing of how full it is.'}
        fillPercent: {type: number, format: double}
        weightGrams: {type: integer, format: int64}
        lastReportedAt: {type: string, format: date-time}
        ageSeconds: {type: integer, format: int64}
        fullAt: {$ref: '#/components/schemas/FullAt'}
        hasDevice: {type: boolean, description: The bin has a device that is not retired.}
        opensByCode: {type: boolean, description: 'Residents can get a code for the bin during opening hours: it has a device, and its material has a price.'}
    RecyclingPoint:
      type: object
      required: [pointId, name, place, streams, hours, registeredAt]
      properties:
        pointId: {type: string, format: uuid}
        name: {type: string}
        place: {$ref: '#/components/schemas/GeoPoint'}
        streams: {type: array, items: {$ref: '#/components/schemas/BinStream'}}
        hours: {type: array, items: {$ref: '#/components/schemas/PointHours'}}
        registeredAt: {type: string, format: date-time}
        retiredAt: {type: string, format: date-time, description: 'Nobody drops anything off there any more.'}
    RecyclingPointPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/RecyclingPoint'}}
        nextCursor: {type: string}
    NewDevice:
      type: object
      additionalProperties: false
      required: [material]
      properties:
        material: {$ref: '#/components/schemas/Material'}
    RecyclingDevice:
      type: object
      required: [deviceId, pointId, material, registeredAt]
      properties:
        deviceId: {type: string, format: uuid}
        pointId: {type: string, format: uuid}
        material: {$ref: '#/components/schemas/Material'}
        registeredAt: {type: string, format: date-time}
        retiredAt: {type: string, format: date-time}
    RecyclingDeviceList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/RecyclingDevice'}}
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
        missing: {type: array, description: The setup steps that are not done., items: {$ref: '#/components/schemas/RecyclingSetupStep'}}
        itemsWithoutCrew: {type: array, description: Codes of catalogue items for which no crew has the skills and the vehicle., items: {type: string}}
        slotsWithoutCrew: {type: array, description: Upcoming slots that overlap the shift of no crew that does pickups., items: {type: string, format: uuid}}
    SigningKey:
      type: object
      required: [deviceId, algorithm, key]
      properties:
        deviceId: {type: string, format: uuid}
        algorithm: {type: string, enum: [hmac-sha256]}
        key: {type: string, description: 32 bytes in base64url without padding.}
    RefusedTelemetry:
      type: object
      required: [code, count, lastAt]
      properties:
        deviceId: {type: string, format: uuid, description: 'Absent where no registered device is named.'}
        code: {type: string, description: 'Of messages: `unreadable`, `too_large`, `signature_missing`, `signature_wrong`, `device_unknown`, `device_retired`, `failed`. Of readings: the codes of `readings_refused`.'}
        count: {type: integer, format: int64}
        lastAt: {type: string, format: date-time}
    RefusedTelemetryPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/RefusedTelemetry'}}
        nextCursor: {type: string}
    Reading:
      type: object
      additionalProperties: false
      description: The bounds here are those of the wire; what a device can have measured is checked reading by reading.
      required: [measuredAt]
      properties:
        measuredAt: {type: string, format: date-time, description: By the device's clock.}
        fillPercent: {type: number, format: double, minimum: -100000, maximum: 100000}
        weightGrams: {type: integer, format: int64, minimum: -1000000000, maximum: 1000000000}
        temperatureCelsius: {type: number, format: double, minimum: -100000, maximum: 100000}
        tiltDegrees: {type: number, format: double, minimum: -100000, maximum: 100000}
        batteryPercent: {type: number, format: double, minimum: -100000, maximum: 100000}
        door: {type: string, enum: [open, closed]}
    ReadingBatch:
      type: object
      additionalProperties: false
      required: [sentAt, readings]
      properties:
        sentAt: {type: string, format: date-time, description: The device's clock as it sends.}
        readings: {type: array, minItems: 1, maxItems: 5000, items: {$ref: '#/components/schemas/Reading'}}
    RefusedReading:
      type: object
      required: [field, code]
      properties:
        field: {type: string}
        code: {type: string}
    ReadingsReceipt:
      type: object
      required: [kept, repeated, refused, clockOffSeconds]
      properties:
        kept: {type: integer, format: int32}
        repeated: {type: integer, format: int32, description: Known already.}
        refused: {type: array, description: At most 50 of them., items: {$ref: '#/components/schemas/RefusedReading'}}
        clockOffSeconds: {type: integer, format: int64, description: By how much the times were put right.}
    Alarm:
      type: object
      required: [alarmId, pointId, material, kind, raisedAt]
      properties:
        alarmId: {type: string, format: uuid}
        pointId: {type: string, format: uuid}
        material: {$ref: '#/components/schemas/Material'}
        kind: {type: string, enum: [fire, tilt, door], description: '`door`: open although nobody drops anything off.'}
        raisedAt: {type: string, format: date-time}
        clearedAt: {type: string, format: date-time}
    AlarmPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Alarm'}}
        nextCursor: {type: string}
    NewDropOff:
      type: object
      additionalProperties: false
      required: [pointId, material]
      properties:
        pointId: {type: string, format: uuid}
        material: {$ref: '#/components/schemas/Material'}
        pieces: {type: integer, format: int32, minimum: 0, maximum: 1000, description: 'So many bottles or cans, as the resident counts them. What the bin counts goes before.'}
    DropOff:
      type: object
      required: [dropOffId, residentId, pointId, material, state, createdAt, expiresAt]
      properties:
        dropOffId: {type: string, format: uuid}
        residentId: {type: string, format: uuid}
        pointId: {type: string, format: uuid}
        material: {$ref: '#/components/schemas/Material'}
        state: {type: string, enum: [awaiting, opened, closed, expired, weighed]}
        code: {type: string, description: While it can be entered.}
        createdAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
    EnteredCode:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, pattern: '^[0-9]{6}$'}
    BinOpening:
      type: object
      required: [dropOffId, material, openUntil]
      properties:
        dropOffId: {type: string, format: uuid}
        material: {$ref: '#/components/schemas/Material'}
        openUntil: {type: string, format: date-time}
    NewWeighIn:
      type: object
      additionalProperties: false
      required: [dropOffId, weightGrams, weighedAt]
      properties:
        dropOffId: {type: string, format: uuid}
        weightGrams: {type: integer, format: int64, minimum: 1, maximum: 2000000}
        barcodes: {type: array, maxItems: 200, description: Where the bin reads those of single items., items: {type: string, minLength: 4, maxLength: 64, pattern: '^[A-Za-z0-9-]{4,64}$'}}
        weighedAt: {type: string, format: date-time}
        pieces: {type: integer, format: int32, minimum: 0, maximum: 1000, description: Where the bin counts them.}
    HoldReason:
      type: string
      description: '`too_heavy` for one drop-off; `too_often`, `too_much` in 24 hours; `barcode_seen` before; `too_light` for so many pieces.'
      enum: [too_heavy, too_often, too_much, barcode_seen, too_light]
    WeighInChange:
      type: object
      required: [correctionId, weightBefore, weightAfter, creditedBefore, creditedAfter, reason, at]
      properties:
        correctionId: {type: string, format: uuid}
        weightBefore: {type: integer, format: int64}
        weightAfter: {type: integer, format: int64}
        creditedBefore: {$ref: '#/components/schemas/Money'}
        creditedAfter: {$ref: '#/components/schemas/Money'}
        reason: {type: string}
        at: {type: string, format: date-time}
        piecesBefore: {type: integer, format: int32}
        piecesAfter: {type: integer, format: int32}
    WeighIn:
      type: object
      required: [weighInId, dropOffId, residentId, pointId, material, weightGrams, perKilogram, credited, state, reasons, weighedAt, recordedAt, corrections]
      properties:
        weighInId: {type: string, format: uuid}
        dropOffId: {type: string, format: uuid}
        residentId: {type: string, format: uuid}
        pointId: {type: string, format: uuid}
        material: {$ref: '#/components/schemas/Material'}
        weightGrams: {type: integer, format: int64}
        perKilogram: {$ref: '#/components/schemas/Money'}
        credited: {$ref: '#/components/schemas/Money'}
        state: {$ref: '#/components/schemas/WeighInState'}
        reasons: {type: array, items: {$ref: '#/components/schemas/HoldReason'}}
        weighedAt: {type: string, format: date-time}
        recordedAt: {type: string, format: date-time}
        corrections: {type: array, items: {$ref: '#/components/schemas/WeighInChange'}}
        pieces: {type: integer, format: int32, description: Where they were counted.}
        perPiece: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'The deposit of each, credited beside what the weight is worth.'}
    WeighInPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/WeighIn'}}
        nextCursor: {type: string}
    WeighInCorrection:
      type: object
      additionalProperties: false
      required: [weightGrams, reason]
      properties:
        weightGrams: {type: integer, format: int64, minimum: 0, maximum: 2000000}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$'}
        pieces: {type: integer, format: int32, minimum: 0, maximum: 1000, description: 'Left out, they stay as they are.'}
    WeighInReview:
      type: object
      additionalProperties: false
      required: [decision, reason]
      properties:
        decision: {type: string, enum: [release, refuse]}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$'}
    Credit:
      type: object
      required: [residentId, balance, held]
      properties:
        residentId: {type: string, format: uuid}
        balance: {$ref: '#/components/schemas/Money'}
        held: {$ref: '#/components/schemas/Money'}
        reserved: {$ref: '#/components/schemas/Money'}
    CreditEntry:
      type: object
      required: [entryId, account, kind, reference, amount, at]
      properties:
        entryId: {type: string, format: uuid, description: The journal that it is a line of.}
        account: {type: string, enum: [credit, held, reserved]}
        kind: {type: string}
        reference: {type: string, description: 'The weigh-in, the correction, the pickup, or the change of a pickup.'}
        amount: {$ref: '#/components/schemas/Money'}
        at: {type: string, format: date-time}
    CreditEntryPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CreditEntry'}}
        nextCursor: {type: string}
    UnderWay:
      type: object
      required: [what, id]
      properties:
        what: {type: string, enum: [pickup, drop_off, order_credit], description: '`order_credit` has the id of the order.'}
        id: {type: string, format: uuid}
        until: {type: string, format: date-time}
    UnderWayList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/UnderWay'}}
    NewMaterialPrice:
      type: object
      additionalProperties: false
      required: [material, perKilogram, validFrom]
      properties:
        material: {$ref: '#/components/schemas/Material'}
        perKilogram: {$ref: '#/components/schemas/Money'}
        validFrom: {type: string, format: date-time}
        perPiece: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'Deposit of each bottle or can, beside the weight.'}
    CurrentMaterialPrice:
      type: object
      additionalProperties: false
      required: [perKilogram]
      properties:
        perKilogram: {$ref: '#/components/schemas/Money'}
        perPiece: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'Deposit per bottle or can, paid in addition to the weight. Default: none.'}
    MaterialPrice:
      type: object
      required: [material, perKilogram, validFrom]
      properties:
        material: {$ref: '#/components/schemas/Material'}
        perKilogram: {$ref: '#/components/schemas/Money'}
        validFrom: {type: string, format: date-time}
        validUntil: {type: string, format: date-time}
        perPiece: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'Deposit of each bottle or can, beside the weight.'}
    MaterialPriceList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/MaterialPrice'}}
    PickupItemKind:
      type: string
      description: An appliance is taken by a licensed crew only.
      enum: [bulky, appliance]
    PickupCondition:
      type: string
      enum: [working, broken]
    PickupTerms:
      type: object
      additionalProperties: false
      required: [condition, price, credit]
      properties:
        condition: {$ref: '#/components/schemas/PickupCondition'}
        price: {$ref: '#/components/schemas/Money'}
        credit: {$ref: '#/components/schemas/Money'}
    NewPickupItem:
      type: object
      additionalProperties: false
      required: [name, kind, litres, weightGrams, twoPersons, terms]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$'}
        kind: {$ref: '#/components/schemas/PickupItemKind'}
        litres: {type: integer, format: int32, minimum: 1, maximum: 20000}
        weightGrams: {type: integer, format: int32, minimum: 1, maximum: 2000000}
        twoPersons: {type: boolean, description: Two are needed to carry it.}
        terms: {type: array, minItems: 1, maxItems: 2, items: {$ref: '#/components/schemas/PickupTerms'}}
    PickupItem:
      type: object
      required: [code, name, kind, litres, weightGrams, twoPersons, terms]
      properties:
        code: {type: string}
        name: {type: string}
        kind: {$ref: '#/components/schemas/PickupItemKind'}
        litres: {type: integer, format: int32}
        weightGrams: {type: integer, format: int32}
        twoPersons: {type: boolean}
        terms: {type: array, items: {$ref: '#/components/schemas/PickupTerms'}}
        retiredAt: {type: string, format: date-time, description: Nobody books it any more.}
    PickupItemList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PickupItem'}}
    NewPickupSlot:
      type: object
      additionalProperties: false
      required: [window, capacity]
      properties:
        window: {$ref: '#/components/schemas/TimeWindow'}
        capacity: {type: integer, format: int32, minimum: 1, maximum: 1000}
    PickupSlot:
      type: object
      required: [slotId, window, capacity, free, closed]
      properties:
        slotId: {type: string, format: uuid}
        window: {$ref: '#/components/schemas/TimeWindow'}
        capacity: {type: integer, format: int32}
        free: {type: integer, format: int32}
        closed: {type: boolean}
        bookableUntil: {type: string, format: date-time, description: 'Pickups must be requested before this time. Default: two hours before the start.'}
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
        days: {type: array, minItems: 1, maxItems: 7, items: {$ref: '#/components/schemas/Day'}}
        start: {$ref: '#/components/schemas/ClockTime'}
        end: {$ref: '#/components/schemas/ClockTime'}
        capacity: {type: integer, format: int32, minimum: 1, maximum: 1000, description: Maximum number of pickups in each slot.}
        weeks: {type: integer, format: int32, minimum: 1, maximum: 12, description: How many weeks ahead slots are opened.}
    PickupSlotList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PickupSlot'}}
    Standing:
      type: object
      additionalProperties: false
      description: Where the items stand.
      required: [floor, lift, where, assisted]
      properties:
        floor: {type: integer, format: int32, minimum: -5, maximum: 150}
        lift: {type: boolean, description: One into which they fit.}
        where: {type: string, enum: [kerbside, door, inside]}
        assisted: {type: boolean, description: The resident cannot help to carry.}
        note: {type: string, maxLength: 200}
    WishedItem:
      type: object
      additionalProperties: false
      required: [code, condition, quantity]
      properties:
        code: {type: string, minLength: 2, maxLength: 40, pattern: '^[a-z][a-z0-9-]{1,39}$'}
        condition: {$ref: '#/components/schemas/PickupCondition'}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 1000}
        photos: {type: array, maxItems: 5, description: References into the object store., items: {type: string, minLength: 8, maxLength: 200, pattern: '^[A-Za-z0-9][A-Za-z0-9/_.-]{7,199}$'}}
    PickupWish:
      type: object
      additionalProperties: false
      required: [items, standing]
      properties:
        items: {type: array, minItems: 1, maxItems: 50, items: {$ref: '#/components/schemas/WishedItem'}}
        standing: {$ref: '#/components/schemas/Standing'}
    QuotedLine:
      type: object
      required: [line, code, name, condition, quantity, price, credit]
      properties:
        line: {type: integer, format: int32}
        code: {type: string}
        name: {type: string}
        condition: {$ref: '#/components/schemas/PickupCondition'}
        quantity: {type: integer, format: int32}
        price: {$ref: '#/components/schemas/Money'}
        credit: {$ref: '#/components/schemas/Money'}
    PickupQuote:
      type: object
      required: [lines, carrying, price, credit, litres, weightGrams]
      properties:
        lines: {type: array, items: {$ref: '#/components/schemas/QuotedLine'}}
        carrying: {$ref: '#/components/schemas/Money'}
        price: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'Of all lines, with the carrying.'}
        credit: {allOf: [{$ref: '#/components/schemas/Money'}], description: Credited when collected.}
        litres: {type: integer, format: int64}
        weightGrams: {type: integer, format: int64}
    NewPickup:
      type: object
      additionalProperties: false
      required: [place, address, standing, items, slotId]
      properties:
        residentId: {type: string, format: uuid, description: For whom; needed of an agent.}
        place: {$ref: '#/components/schemas/GeoPoint'}
        address: {type: string, minLength: 1, maxLength: 300, pattern: '^[\s\S]*\S[\s\S]*$', description: Shown to the crew; forgotten 30 days after the end.}
        standing: {$ref: '#/components/schemas/Standing'}
        items: {type: array, minItems: 1, maxItems: 50, items: {$ref: '#/components/schemas/WishedItem'}}
        slotId: {type: string, format: uuid}
        contact: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$', description: 'Whom the crew asks for; forgotten with the address.'}
        photoIds: {type: array, maxItems: 10, description: 'Photos that dispatch-service keeps.', items: {type: string, format: uuid}}
    PickupState:
      type: string
      description: '`missed`: nobody came, and it is planned again; `not_collected`: `reason` says why; `lapsed` and everything at the city''s fault is refunded.'
      enum: [held, booked, missed, collected, not_collected, cancelled, expired]
    PickupLine:
      type: object
      required: [line, code, name, condition, quantity, price, credit, photos, state]
      properties:
        line: {type: integer, format: int32}
        code: {type: string}
        name: {type: string}
        condition: {$ref: '#/components/schemas/PickupCondition'}
        quantity: {type: integer, format: int32}
        price: {$ref: '#/components/schemas/Money'}
        credit: {$ref: '#/components/schemas/Money'}
        photos: {type: array, items: {type: string}}
        state: {type: string, enum: [booked, collected, refused]}
        reason: {type: string}
    PickupPayment:
      type: string
      enum: [nothing, credit, at_door, provider]
    Pickup:
      type: object
      required: [pickupId, residentId, place, standing, lines, slotId, window, price, credit, state, createdAt]
      properties:
        pickupId: {type: string, format: uuid}
        residentId: {type: string, format: uuid}
        place: {$ref: '#/components/schemas/GeoPoint'}
        address: {type: string, description: Until it is forgotten.}
        standing: {$ref: '#/components/schemas/Standing'}
        lines: {type: array, items: {$ref: '#/components/schemas/PickupLine'}}
        slotId: {type: string, format: uuid}
        window: {$ref: '#/components/schemas/TimeWindow'}
        price: {$ref: '#/components/schemas/Money'}
        credit: {$ref: '#/components/schemas/Money'}
        payment: {$ref: '#/components/schemas/PickupPayment'}
        state: {$ref: '#/components/schemas/PickupState'}
        paymentState: {$ref: '#/components/schemas/PickupPaymentState'}
        paymentDue: {$ref: '#/components/schemas/Money', description: 'So much of the price is taken, or was to be taken, through the payment provider: of `capturing`, `captured` and `capture_refused`.'}
        paymentRefusal: {type: string, description: 'Why, in the words of the payment provider: of `refused` and `capture_refused`.'}
        reason: {type: string, enum: [no_access, refused, lapsed, payment_refused], description: 'Of `not_collected`; of `cancelled` if it was not the wish of anybody.'}
        heldUntil: {type: string, format: date-time}
        createdAt: {type: string, format: date-time}
        endedAt: {type: string, format: date-time}
        contact: {type: string, description: Until it is forgotten.}
        photoIds: {type: array, description: Until they are forgotten., items: {type: string, format: uuid}}
    PickupPaymentState:
      type: string
      description: 'Where the price stands at the payment provider, if it is paid there. `capture_refused`: the provider never pays what it held, so what is due is unpaid, for an operator to ask for.'
      enum: [pending, authorised, refused, capturing, captured, capture_refused, doubtful, releasing, released, never_held]
    PickupPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Pickup'}}
        nextCursor: {type: string}
    PickupConfirmation:
      type: object
      additionalProperties: false
      required: [payment]
      properties:
        payment: {type: string, enum: [credit, at_door, provider]}
        token: {type: string, minLength: 1, maxLength: 200, pattern: '^[!-~]*$', writeOnly: true, description: 'What the wallet or card gave to pay with; for `provider`.'}
    PickupAmendment:
      type: object
      additionalProperties: false
      properties:
        slotId: {type: string, format: uuid}
        standing: {$ref: '#/components/schemas/Standing'}
        address: {type: string, minLength: 1, maxLength: 300, pattern: '^[\s\S]*\S[\s\S]*$', description: 'The same place, told better; until the crew was there.'}
        items: {type: array, description: 'All of them; left out or empty, they stay.', maxItems: 50, items: {$ref: '#/components/schemas/WishedItem'}}
        note: {type: string, minLength: 1, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: 'As in `standing`; until the crew was there.'}
        contact: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$', description: 'Whom the crew asks for; until the crew was there.'}
        photoIds: {type: array, maxItems: 10, description: 'All of them; left out or empty, they stay.', items: {type: string, format: uuid}}
    CancelTerms:
      type: object
      required: [cancellable, refund, fee]
      properties:
        cancellable: {type: boolean}
        refund: {$ref: '#/components/schemas/Money'}
        fee: {$ref: '#/components/schemas/Money'}
        freeUntil: {type: string, format: date-time}
    PickupCancellation:
      type: object
      additionalProperties: false
      required: [refund]
      properties:
        refund: {$ref: '#/components/schemas/Money'}
    PickupOutcomeReport:
      type: object
      additionalProperties: false
      required: [outcome]
      properties:
        outcome: {type: string, enum: [collected, partly, refused, no_access]}
        refusedLines: {type: array, maxItems: 50, description: 'Of `partly`: their numbers.', items: {type: integer, format: int32, minimum: 1, maximum: 50}}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$'}
        happenedAt: {type: string, format: date-time, description: 'When it was done, at most 24 hours ago; now, if left out.'}
    TimeWindow: {$ref: 'common.yaml#/components/schemas/TimeWindow'}
    NewPlant:
      type: object
      additionalProperties: false
      required: [name, place]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$'}
        place: {$ref: '#/components/schemas/GeoPoint'}
    Plant:
      type: object
      required: [plantId, name, place]
      properties:
        plantId: {type: string, format: uuid}
        name: {type: string}
        place: {$ref: '#/components/schemas/GeoPoint'}
        retiredAt: {type: string, format: date-time}
    PlantList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Plant'}}
    CrewSkill:
      type: string
      enum: [bulky, appliance, two_persons]
    NewCrew:
      type: object
      additionalProperties: false
      required: [name, depot, plantId, shiftStart, shiftEnd, maxKilograms, maxLitres, materials, skills]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$'}
        depot: {$ref: '#/components/schemas/GeoPoint'}
        plantId: {type: string, format: uuid}
        shiftStart: {$ref: '#/components/schemas/ClockTime'}
        shiftEnd: {$ref: '#/components/schemas/ClockTime'}
        breakStart: {$ref: '#/components/schemas/ClockTime'}
        breakMinutes: {type: integer, format: int32, minimum: 1, maximum: 240}
        maxKilograms: {type: integer, format: int32, minimum: 1, maximum: 40000}
        maxLitres: {type: integer, format: int32, minimum: 1, maximum: 100000}
        materials: {type: array, maxItems: 5, description: Which it may load together., items: {$ref: '#/components/schemas/Material'}}
        skills: {type: array, maxItems: 3, description: '`appliance`: it has the licence; `two_persons`: they are two.', items: {$ref: '#/components/schemas/CrewSkill'}}
    Crew:
      type: object
      required: [crewId, name, depot, plantId, shiftStart, shiftEnd, maxKilograms, maxLitres, materials, skills, shift]
      properties:
        crewId: {type: string, format: uuid}
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$'}
        depot: {$ref: '#/components/schemas/GeoPoint'}
        plantId: {type: string, format: uuid}
        shiftStart: {$ref: '#/components/schemas/ClockTime'}
        shiftEnd: {$ref: '#/components/schemas/ClockTime'}
        breakStart: {$ref: '#/components/schemas/ClockTime'}
        breakMinutes: {type: integer, format: int32, minimum: 1, maximum: 240}
        maxKilograms: {type: integer, format: int32, minimum: 1, maximum: 40000}
        maxLitres: {type: integer, format: int32, minimum: 1, maximum: 100000}
        materials: {type: array, maxItems: 5, description: Which it may load together., items: {$ref: '#/components/schemas/Material'}}
        skills: {type: array, maxItems: 3, description: '`appliance`: it has the licence; `two_persons`: they are two.', items: {$ref: '#/components/schemas/CrewSkill'}}
        shift: {type: string, enum: [not_started, started, ended], description: Of today.}
        retiredAt: {type: string, format: date-time}
    CrewList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Crew'}}
    CollectionJobState:
      type: string
      description: '`void`: the pickup was cancelled, or has lapsed.'
      enum: [open, collected, refused, void]
    CollectionCause:
      type: object
      required: [material, cause]
      properties:
        material: {$ref: '#/components/schemas/Material'}
        cause: {type: string, enum: [full, soon_full]}
    UnplannedWhy:
      type: string
      description: '`awaits_unloading`: there is no room for it before somebody has unloaded; `out_of_reach`: no crew gets there in its time and back.'
      enum: [no_crew, skills_missing, too_large, out_of_reach, no_time_left, awaits_unloading]
    CollectionJob:
      type: object
      required: [jobId, state, urgency, bins, raisedAt]
      properties:
        jobId: {type: string, format: uuid}
        pointId: {type: string, format: uuid}
        pickupId: {type: string, format: uuid}
        state: {$ref: '#/components/schemas/CollectionJobState'}
        urgency: {type: integer, format: int32, description: 'From 1 to 10, which is full or missed: where not all can be done, the less urgent are left.'}
        bins: {type: array, items: {$ref: '#/components/schemas/CollectionCause'}}
        unplanned: {$ref: '#/components/schemas/UnplannedWhy'}
        raisedAt: {type: string, format: date-time}
    CollectionJobPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CollectionJob'}}
        nextCursor: {type: string}
    StopOutcome:
      type: string
      enum: [collected, partly, refused, no_access]
    StopItem:
      type: object
      required: [line, name, quantity]
      properties:
        line: {type: integer, format: int32}
        name: {type: string}
        quantity: {type: integer, format: int32}
        price: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'This line''s part of `dueAtDoor`, which is not due if the crew leaves the line behind.'}
    Stop:
      type: object
      description: Of a point with what is in its bins, or of a pickup with its items.
      required: [stopId, jobId, crewId, place, materials, plannedAt, state]
      properties:
        stopId: {type: string, format: uuid}
        jobId: {type: string, format: uuid}
        crewId: {type: string, format: uuid}
        pointId: {type: string, format: uuid}
        pickupId: {type: string, format: uuid}
        place: {$ref: '#/components/schemas/GeoPoint'}
        name: {type: string, description: 'Of the point, or whom to ask for.'}
        address: {type: string}
        note: {type: string}
        standing: {$ref: '#/components/schemas/Standing', description: 'Where the items stand, and whether there is a lift.'}
        materials: {type: array, items: {$ref: '#/components/schemas/Material'}}
        items: {type: array, items: {$ref: '#/components/schemas/StopItem'}}
        dueAtDoor: {allOf: [{$ref: '#/components/schemas/Money'}], description: 'What the resident pays the crew. Absent if the pickup is free, prepaid or was not collected.'}
        plannedAt: {type: string, format: date-time, description: When the work there is to begin.}
        state: {type: string, enum: [planned, arrived, finished, dropped], description: '`dropped`: it was planned otherwise.'}
        outcome: {$ref: '#/components/schemas/StopOutcome'}
        weightGrams: {type: integer, format: int64}
        reason: {type: string}
        photo: {type: string}
        photoIds: {type: array, description: What the crew photographed., items: {type: string, format: uuid}}
        itemPhotoIds: {type: array, description: What the resident photographed of what is to be fetched., items: {type: string, format: uuid}}
    StopReceipt:
      type: object
      required: [stop]
      properties:
        stop: {$ref: '#/components/schemas/Stop'}
        next: {$ref: '#/components/schemas/Stop'}
    CrewLoad:
      type: object
      required: [kilograms, litres]
      properties:
        kilograms: {type: integer, format: int64}
        litres: {type: integer, format: int64}
    CrewRoute:
      type: object
      required: [crewId, metres, load, stops]
      properties:
        crewId: {type: string, format: uuid}
        metres: {type: integer, format: int64, description: 'Along the streets, from where the crew is by its plant to the depot.'}
        load: {$ref: '#/components/schemas/CrewLoad'}
        stops: {type: array, items: {$ref: '#/components/schemas/Stop'}}
    Unloading:
      type: object
      required: [crewId, plantId, kilograms, litres, at]
      properties:
        crewId: {type: string, format: uuid}
        plantId: {type: string, format: uuid}
        kilograms: {type: integer, format: int64}
        litres: {type: integer, format: int64}
        at: {type: string, format: date-time}
    UnplannedJob:
      type: object
      required: [jobId, why]
      properties:
        jobId: {type: string, format: uuid}
        why: {$ref: '#/components/schemas/UnplannedWhy'}
    RoutePlan:
      type: object
      required: [routes, unplanned]
      properties:
        routes: {type: array, items: {$ref: '#/components/schemas/CrewRoute'}}
        unplanned: {type: array, items: {$ref: '#/components/schemas/UnplannedJob'}}
    Deed:
      type: object
      additionalProperties: false
      description: Told by a page that may have been without a connection; what is told later counts when it was done.
      properties:
        happenedAt: {type: string, format: date-time, description: 'When it was done, at most 24 hours ago; now, if left out.'}
    StopOutcomeReport:
      type: object
      additionalProperties: false
      required: [outcome]
      properties:
        outcome: {$ref: '#/components/schemas/StopOutcome'}
        weightGrams: {type: integer, format: int64, minimum: 0, maximum: 40000000}
        refusedLines: {type: array, maxItems: 50, items: {type: integer, format: int32, minimum: 1, maximum: 50}}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$'}
        photo: {type: string, minLength: 8, maxLength: 200, pattern: '^[A-Za-z0-9][A-Za-z0-9/_.-]{7,199}$', description: 'A reference into the object store. `photoIds` do as well.'}
        photoIds: {type: array, maxItems: 10, description: 'Photos that dispatch-service keeps.', items: {type: string, format: uuid}}
        happenedAt: {type: string, format: date-time, description: 'When it was done, at most 24 hours ago; now, if left out.'}
    WasteStream:
      type: string
      enum: [paper, plastic, metal, glass, textiles, bulky, appliance]
    CustodyParent:
      type: object
      required: [entryId, hash]
      properties:
        entryId: {type: string, format: uuid}
        hash: {type: string}
    CustodyEntry:
      type: object
      required: [entryId, giver, taker, stream, acceptedGrams, refusedGrams, place, at, parents, hash]
      properties:
        entryId: {type: string, format: uuid}
        giver: {type: string, description: 'Such as `crew:ID`.'}
        taker: {type: string}
        stream: {$ref: '#/components/schemas/WasteStream'}
        item: {type: string}
        pickupId: {type: string, format: uuid}
        acceptedGrams: {type: integer, format: int64}
        refusedGrams: {type: integer, format: int64}
        reason: {type: string}
        proof: {type: string}
        place: {$ref: '#/components/schemas/GeoPoint'}
        at: {type: string, format: date-time}
        parents: {type: array, description: Where it came from; goods merge and part., items: {$ref: '#/components/schemas/CustodyParent'}}
        hash: {type: string, description: 'SHA-256, of all that is above and of the hashes of its parents.'}
    CustodyEntryPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CustodyEntry'}}
        nextCursor: {type: string}
    Certificate:
      type: object
      required: [pickupId, residentId, atPlant, entries]
      properties:
        pickupId: {type: string, format: uuid}
        residentId: {type: string, format: uuid}
        atPlant: {type: boolean, description: All of it has reached a plant.}
        entries: {type: array, items: {$ref: '#/components/schemas/CustodyEntry'}}
    StreamBalance:
      type: object
      required: [stream, inGrams, outGrams, stockGrams, refusedGrams, balanced]
      properties:
        stream: {$ref: '#/components/schemas/WasteStream'}
        inGrams: {type: integer, format: int64, description: What was brought.}
        outGrams: {type: integer, format: int64, description: What was passed on.}
        stockGrams: {type: integer, format: int64}
        refusedGrams: {type: integer, format: int64, description: What was brought and not taken.}
        balanced: {type: boolean}
    PlantBalance:
      type: object
      required: [plantId, streams]
      properties:
        plantId: {type: string, format: uuid}
        streams: {type: array, items: {$ref: '#/components/schemas/StreamBalance'}}
    NewHandOver:
      type: object
      additionalProperties: false
      required: [giverKind, giverId, takerKind, takerId, stream, acceptedGrams, refusedGrams, place]
      properties:
        giverKind: {type: string, enum: [depot, plant], description: A depot has the id of its crew.}
        giverId: {type: string, format: uuid}
        takerKind: {type: string, enum: [plant, processor]}
        takerId: {type: string, format: uuid}
        stream: {$ref: '#/components/schemas/WasteStream'}
        acceptedGrams: {type: integer, format: int64, minimum: 0, maximum: 1000000000}
        refusedGrams: {type: integer, format: int64, minimum: 0, maximum: 1000000000}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$'}
        proof: {type: string, minLength: 8, maxLength: 200, pattern: '^[A-Za-z0-9][A-Za-z0-9/_.-]{7,199}$', description: A reference into the object store.}
        place: {$ref: '#/components/schemas/GeoPoint'}
    RefusedLoad:
      type: object
      additionalProperties: false
      required: [stream, weightGrams, reason]
      properties:
        stream: {$ref: '#/components/schemas/WasteStream'}
        weightGrams: {type: integer, format: int64, minimum: 1, maximum: 1000000000}
        reason: {type: string, minLength: 3, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$'}
    UnloadReport:
      type: object
      additionalProperties: false
      properties:
        refused: {type: array, maxItems: 7, description: 'What the plant did not take; the crew brings it to its depot.', items: {$ref: '#/components/schemas/RefusedLoad'}}
        proof: {type: string, minLength: 8, maxLength: 200, pattern: '^[A-Za-z0-9][A-Za-z0-9/_.-]{7,199}$', description: A reference into the object store.}
        happenedAt: {type: string, format: date-time, description: 'When it was done, at most 24 hours ago; now, if left out.'}
    CollectedStream:
      type: object
      required: [stream, kilograms]
      properties:
        stream: {$ref: '#/components/schemas/WasteStream'}
        kilograms: {type: number, format: double}
    CityFigures:
      type: object
      required: [from, to, collected, overflowHours, kilometres, residents]
      properties:
        from: {type: string, format: date}
        to: {type: string, format: date}
        collected: {type: array, description: 'What plants took, by stream.', items: {$ref: '#/components/schemas/CollectedStream'}}
        overflowHours: {type: number, format: double, description: 'For how long bins were at least 95 % full, added up.'}
        kilometres: {type: number, format: double}
        kilometresPerTonne: {type: number, format: double}
        firstTimeRate: {type: number, format: double, description: Of the jobs that ended; those that one visit sufficed for.}
        residents: {type: integer, format: int64, description: Who dropped something off or had something fetched.}
        participationRate: {type: number, format: double, description: 'Those residents, of the households that the city has. Absent while nobody has said how many these are.'}
    GeoPoint: {$ref: 'common.yaml#/components/schemas/GeoPoint'}
    Money: {$ref: 'common.yaml#/components/schemas/Money'}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
    FieldProblem: {$ref: 'common.yaml#/components/schemas/FieldProblem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
