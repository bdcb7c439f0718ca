openapi: 3.1.0
info:
  title: Yike, shared components
  version: 1.0.0
  summary: Parameters, schemas and responses shared by all Yike APIs.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
paths: {}
components:
  parameters:
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      required: true
      description: >-
        A client-generated key, unique per intended operation. After a request succeeds, repeating it with the same key
        and body returns the same response for 24 hours. The same key with a different body returns 422
        `idempotency_key_reused`. While the first request is in progress, a repeat returns 409
        `idempotency_key_in_progress`. A rejected request has no effect and can be retried with the same key.
      schema:
        type: string
        minLength: 8
        maxLength: 128
        pattern: '^[\x21-\x7E]+$'
      example: 7c4a8d09-ca37-4e6b-9a55-0d6c1a2f0b11
    Cursor:
      name: cursor
      in: query
      required: false
      description: 'Opaque pagination cursor: the `nextCursor` of the previous page. Default: the first page.'
      schema:
        type: string
        maxLength: 512
    Limit:
      name: limit
      in: query
      required: false
      description: 'Maximum number of results per page. Default: 50.'
      schema:
        type: integer
        format: int32
        minimum: 1
        maximum: 200
        default: 50
    IfMatch:
      name: If-Match
      in: header
      required: true
      description: The `ETag` from the last read of the resource, for optimistic locking.
      schema:
        type: string
        minLength: 3
        maxLength: 40
      example: '"7"'
    ListSheet: {name: sheet, in: query, description: 'The name of the sheet to import, or `*` for all that fit equally well. Default: the sheet that fits best (`several_sheets` if that is unclear).', schema: {type: string, minLength: 1, maxLength: 200}}
    ListRows: {name: rows, in: query, description: 'Which rows to import, by their cell in the column that `columns` gives the field `rowChoice`: `only:VALUE`, `except:VALUE`, or `*` for all. Required if there is such a column.', schema: {type: string, minLength: 1, maxLength: 200}}
    ListExisting: {name: existing, in: query, description: 'What happens to records that differ from the file, and that no import has set: `keep` them, or `replace` their values. Required if there are any. Other records change only in the fields whose value has changed since their last import.', schema: {type: string, maxLength: 20}}
    ListCoordinates: {name: coordinates, in: query, description: 'The grid and the order of the coordinates, as a dry run offers them in `questions`. Required if they can be read in several ways.', schema: {type: string, maxLength: 40}}
    ListPartial: {name: partial, in: query, description: 'Set to `import` to import a list that its server has cut short. Required for such a list.', schema: {type: string, maxLength: 20}}
  schemas:
    Money:
      type: object
      additionalProperties: false
      description: An amount of money in minor units, such as fen for CNY or cents for EUR.
      required: [amount, currency]
      properties:
        amount:
          type: integer
          format: int64
          minimum: -1000000000000
          maximum: 1000000000000
          description: Amount in minor units of the currency.
        currency:
          type: string
          pattern: '^[A-Z]{3}$'
          description: ISO 4217 currency code.
      example: {amount: 1250, currency: CNY}
    GeoPoint:
      type: object
      additionalProperties: false
      description: >-
        A geographic location. `gcj02` and `bd09` coordinates are converted to WGS 84 once, on input. Responses always
        use `wgs84`.
      required: [lat, lng]
      properties:
        lat:
          type: number
          description: Latitude, in degrees.
          format: double
          minimum: -90
          maximum: 90
        lng:
          type: number
          description: Longitude, in degrees.
          format: double
          minimum: -180
          maximum: 180
        datum:
          type: string
          description: 'Coordinate system of `lat` and `lng`. Default: `wgs84`.'
          enum: [wgs84, gcj02, bd09]
          default: wgs84
      example: {lat: 31.2304, lng: 121.4737, datum: wgs84}
    TimeWindow:
      type: object
      additionalProperties: false
      description: A period of time.
      required: [start, end]
      properties:
        start: {type: string, format: date-time, description: The start of the period.}
        end: {type: string, format: date-time, description: The end of the period.}
      example: {start: '2026-11-23T10:00:00Z', end: '2026-11-23T10:30:00Z'}
    CheckoutWay:
      type: string
      description: >-
        A way to pay. `wechat_jsapi`: inside WeChat's browser. `wechat_h5` and `alipay_wap`: in another browser on a phone.
        `wechat_native` (a QR code) and `alipay_page`: on a desktop. `stripe`: by card, anywhere.
      enum: [wechat_jsapi, wechat_h5, wechat_native, alipay_wap, alipay_page, stripe]
    CheckoutRequest:
      type: object
      additionalProperties: false
      required: [way]
      properties:
        way: {$ref: '#/components/schemas/CheckoutWay'}
        openid: {type: string, minLength: 1, maxLength: 128, pattern: '^[A-Za-z0-9_-]+$', description: "The payer's WeChat openid. Required for `wechat_jsapi`, and ignored otherwise."}
        miniProgram: {type: boolean, description: "Whether the payer is in the city's WeChat mini program. `openid` is then the mini program's, and the action's fields are for `wx.requestPayment`. Ignored unless the way is `wechat_jsapi`. Default: false."}
    CheckoutAction:
      type: object
      description: What the payer must do to pay.
      required: [type]
      properties:
        type: {type: string, enum: [redirect, qr, wechat], description: '`redirect`: open `url`. `qr`: show `svg`. `wechat`: pass `fields` to `getBrandWCPayRequest`.'}
        url: {type: string, description: "The provider's payment page. Only for `redirect`."}
        text: {type: string, description: The content of the QR code. Only for `qr`.}
        svg: {type: string, description: The QR code as an SVG document. Only for `qr`.}
        fields: {type: object, additionalProperties: {type: string}, description: The signed parameters for WeChat's browser. Only for `wechat`.}
    CheckoutRefund:
      type: object
      description: Money that goes back to the payer.
      required: [refundId, amount, state, createdAt]
      properties:
        refundId: {type: string, format: uuid, description: Id of the refund.}
        amount: {$ref: '#/components/schemas/Money', description: The amount that goes back.}
        state:
          type: string
          description: >-
            `due`: the provider has not accepted it yet. `accepted`: the provider is processing it. `stuck`: it failed,
            is still owed, and waits for an operator. `done`: the provider paid it. `repaid`: it was paid by hand.
          enum: [due, accepted, stuck, done, repaid]
        createdAt: {type: string, format: date-time, description: When the refund became due.}
        doneAt: {type: string, format: date-time, description: When it became `done` or `repaid`. Absent in other states.}
    Checkout:
      type: object
      description: One attempt to pay everything that is due for an order, booking or pickup.
      required: [checkoutId, way, state, amount, until, createdAt, refunds]
      properties:
        checkoutId: {type: string, format: uuid, description: Id of the checkout.}
        way: {$ref: '#/components/schemas/CheckoutWay'}
        state:
          type: string
          description: >-
            `opening`: the provider is being called. `open`: the payer can follow `action`. `closing`: it failed, expired or
            was replaced. `closed`: it ended unpaid. `paid`: the provider confirmed the payment. Any state can become `paid`.
          enum: [opening, open, closing, closed, paid]
        amount: {$ref: '#/components/schemas/Money', description: The amount to pay.}
        until: {type: string, format: date-time, description: The deadline for paying.}
        createdAt: {type: string, format: date-time, description: When the payer chose this way.}
        action: {$ref: '#/components/schemas/CheckoutAction'}
        failure: {type: string, description: "Why it could not be opened: the provider's error code, or `provider_unavailable`. Absent otherwise."}
        outcome:
          type: string
          description: >-
            Only if `paid`. `applied`: the payment counts. `not_needed`: it came too late, or another checkout had paid.
            `wrong_amount`: the provider reported another amount. In the last two cases all of it is refunded.
          enum: [applied, not_needed, wrong_amount]
        refunds:
          type: array
          description: Its refunds, oldest first.
          items: {$ref: '#/components/schemas/CheckoutRefund'}
    TaxLine:
      type: object
      description: Sales or refunds of one kind at one rate, with the tax that they include.
      required: [kind, refund, gross, tax, currency]
      properties:
        kind: {type: string, description: '`goods`, or a kind of fee: `delivery`, `cancellation`, `commission`, `booking` or `pickup`. More may be added.'}
        taxRate: {type: string, description: 'The rate in percent, such as `7` or `8.875`. Absent if none was set.'}
        refund: {type: boolean, description: Whether these are refunds. Their amounts are negative.}
        gross: {type: integer, format: int64, description: 'Minor units, including `tax`.'}
        tax: {type: integer, format: int64, description: Minor units. 0 without a rate.}
        currency: {type: string, description: ISO 4217 currency code.}
        account: {type: string, description: "Only in the journal: the seller's account, or in its totals the kind of account."}
    FeeTax:
      type: object
      description: A fee that was charged, or its refunds, with the tax that it includes.
      required: [kind, taxRate, refund, gross, tax, currency]
      properties:
        kind: {type: string, description: 'The kind of fee, such as `booking` or `pickup`.'}
        taxRate: {type: string, description: The rate in percent.}
        refund: {type: boolean, description: Whether these are refunds. Their amounts are negative.}
        gross: {type: integer, format: int64, description: 'Minor units, including `tax`.'}
        tax: {type: integer, format: int64, description: Minor units.}
        currency: {type: string, description: ISO 4217 currency code.}
    CheckoutList:
      type: object
      description: What is left to pay, and all attempts so far.
      required: [ways, items]
      properties:
        due: {$ref: '#/components/schemas/Money', description: The amount that waits for the payer. Absent if there is nothing to pay.}
        until: {type: string, format: date-time, description: The deadline for paying `due`. A new checkout needs 90 seconds before it. Absent without `due`.}
        seller: {type: string, description: The name of the party that receives the money. Absent without `due`.}
        feeTaxes: {type: array, items: {$ref: '#/components/schemas/FeeTax'}, description: "The fees that were charged and refunded, with their tax. Fees without a rate are left out."}
        ways:
          type: array
          description: The ways in which `due` can be paid. Empty without `due`.
          items: {$ref: '#/components/schemas/CheckoutWay'}
        items:
          type: array
          description: The checkouts, newest first.
          items: {$ref: '#/components/schemas/Checkout'}
    PositiveAmount:
      type: object
      additionalProperties: false
      description: An amount of money above zero.
      required: [amount, currency]
      properties:
        amount: {type: integer, format: int64, minimum: 1, maximum: 1000000000000, description: 'The amount, in minor units of the currency.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: ISO 4217 currency code.}
    RefundItem:
      type: object
      additionalProperties: false
      description: An item to refund.
      required: [itemId]
      properties:
        itemId: {type: string, minLength: 1, maxLength: 60, description: The id of the item in the refund's preview.}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 100000, description: 'The number of pieces. Default: all that are left.'}
    RefundableItem:
      type: object
      description: Something that was charged and can still be refunded.
      required: [itemId, quantity, amount]
      properties:
        itemId: {type: string, description: 'Its id within the order, booking or pickup.'}
        name: {type: string, description: 'Its name. Absent for a fee, whose id says what it is, such as `delivery_fee`.'}
        secondName: {type: string, description: The name in a second language.}
        quantity: {type: integer, format: int32, description: The pieces that are left to refund.}
        amount: {$ref: '#/components/schemas/Money', description: What the payer was charged for those pieces. Zero if a subsidy paid for them.}
    RefundBearer:
      type: object
      description: A party that can bear a refund.
      required: [bearer, party]
      properties:
        bearer: {type: string, description: 'Its role, to be sent as `bearer`.'}
        party: {type: string, description: 'The party as `KIND:ID`, or `city`.'}
    RefundShare:
      type: object
      description: What a refund costs one party.
      required: [party, amount]
      properties:
        party: {type: string, description: 'The party as `KIND:ID`, or `city`.'}
        amount: {$ref: '#/components/schemas/Money', description: 'Its cost. Negative if it gets money back, such as a subsidy.'}
    RefundPreview:
      type: object
      description: What a refund would do.
      required: [refundable, items, amount, to, bearer, bearers, shares, settlesClaim]
      properties:
        refundable: {$ref: '#/components/schemas/Money', description: The most that can be refunded.}
        items: {type: array, items: {$ref: '#/components/schemas/RefundableItem'}, description: 'All items that can be refunded, whatever the request names.'}
        amount: {$ref: '#/components/schemas/Money', description: What the payer would get back.}
        to: {type: string, description: "Where it would go: `original_payment`, `credit`, `cash` (paid in person), `waived` (it is not charged yet), `debt` (the payer owes less) or `account` (the city pays it out). More may be added."}
        bearer: {type: string, description: 'The bearer that `shares` is for: the requested one, or else the usual one for the reason.'}
        bearers: {type: array, items: {$ref: '#/components/schemas/RefundBearer'}, description: The bearers that the caller may choose.}
        shares: {type: array, items: {$ref: '#/components/schemas/RefundShare'}, description: 'What each party would bear, largest first. The amounts sum to `amount`. Empty for a test order.'}
        settlesClaim: {type: boolean, description: Whether the refund would grant the payer's open claim.}
    NewAdjustment:
      type: object
      additionalProperties: false
      required: [from, to, amount, reason]
      properties:
        from: {type: string, minLength: 1, maxLength: 60, description: 'The party that pays, as `KIND:ID` or `city`.'}
        to: {type: string, minLength: 1, maxLength: 60, description: 'The party that is paid, as `KIND:ID` or `city`.'}
        amount: {$ref: '#/components/schemas/PositiveAmount', description: The amount to move.}
        reason: {type: string, minLength: 1, maxLength: 200, pattern: '^[\s\S]*\S[\s\S]*$', description: 'Both parties can read it. It is never erased, so it must hold no personal data.'}
    Adjustment:
      type: object
      description: Money that an operator has moved between two parties.
      required: [adjustmentId, from, to, amount, reason, postedBy, postedAt]
      properties:
        adjustmentId: {type: string, format: uuid, description: Id of the adjustment and of its posting.}
        from: {type: string, description: The party that pays.}
        to: {type: string, description: The party that is paid.}
        amount: {$ref: '#/components/schemas/Money', description: The amount.}
        reason: {type: string, description: The operator's reason.}
        postedBy: {type: string, description: The user or client that posted it.}
        postedAt: {type: string, format: date-time, description: When it was posted.}
    AdjustmentList:
      type: object
      required: [parties, items]
      properties:
        parties: {type: array, items: {type: string}, description: The parties between which an adjustment can be posted now.}
        items: {type: array, items: {$ref: '#/components/schemas/Adjustment'}, description: 'The adjustments, oldest first.'}
    LedgerParty:
      type: string
      description: >-
        `facility:ID`, `crew:ID`, or an internal account: `city` (recycling income and costs), `provider` (residents' money held there), `treasury` (money
        that the city has received or paid).
      maxLength: 60
      pattern: '^(city|provider|treasury|(facility|crew):[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})$'
    LedgerAccount:
      type: object
      description: "A party's balance."
      required: [party, settlesWith, balance, cashHeld, payable]
      properties:
        party: {type: string, description: "The party's kind and ID, or an internal account."}
        settlesWith: {type: string, description: "Always `city`."}
        balance: {$ref: '#/components/schemas/Money', description: "The sum of all entries. Positive if owed to the party."}
        cashHeld: {$ref: '#/components/schemas/Money', description: "Collected by a crew and not yet handed in. Zero for other parties: a facility keeps its cash, which is set off against its fees."}
        payable: {$ref: '#/components/schemas/Money', description: "`balance` plus `cashHeld`: the next payout. Negative if the party owes this amount."}
    LedgerAccountPage:
      type: object
      description: "A page of results."
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/LedgerAccount'}, description: "The results on this page."}
        nextCursor: {type: string, description: "The cursor of the next page. Absent on the last page."}
    LedgerStatement:
      type: object
      description: "A party's entries within a range of days."
      required: [party, from, to, zone, currency, opening, closing, totals, days, lines]
      properties:
        party: {type: string, description: "The party's kind and ID, or an internal account."}
        from: {type: string, format: date, description: "The first day."}
        to: {type: string, format: date, description: "The last day."}
        zone: {type: string, description: "The time zone that defines the days: the facility's, or else the city's."}
        currency: {type: string, description: "The ISO 4217 currency of all `amounts`."}
        opening: {$ref: '#/components/schemas/Money', description: "The balance before the first day."}
        closing: {$ref: '#/components/schemas/Money', description: "The balance after the last day."}
        totals: {$ref: '#/components/schemas/LedgerSums', description: "The sums of the whole range."}
        taxes: {type: array, items: {$ref: '#/components/schemas/TaxLine'}, description: "The party's sales and refunds in the whole range, by kind and rate. Only on the first page."}
        days: {type: array, items: {$ref: '#/components/schemas/LedgerDay'}, description: "The sums of each day that has entries, oldest first."}
        lines: {type: array, items: {$ref: '#/components/schemas/LedgerLine'}, description: "The lines on this page, newest first."}
        nextCursor: {type: string, description: "The cursor of the next page. Absent on the last page."}
    LedgerSums:
      type: object
      description: "Sums of entries."
      required: [orders, refunds, earned, amounts]
      properties:
        orders: {type: integer, format: int64, description: "The number of bookings or pickups for which money was taken."}
        refunds: {type: integer, format: int64, description: "The number of refunds. A hold that is released is not a refund, because it was never charged."}
        earned: {$ref: '#/components/schemas/Money', description: "The sum of earnings and costs, without movements of money."}
        amounts: {type: object, additionalProperties: {type: integer, format: int64}, description: "Minor units by code; positive if owed to the party. Codes with a sum of zero are absent, and more may be added. Earnings and costs: `booking_fee`, `kept_deposit`, `pickups`, `recycled_material`, `orders` (credit spent on orders). Movements of money: `collected_cash` (by a keeper), `cash` (by a crew), `captured` (by the provider), `payout`, `cash_hand_in`, `payment_received`."}
    LedgerDay:
      type: object
      description: "The sums of one day."
      required: [day, totals]
      properties:
        day: {type: string, format: date, description: "The day."}
        totals: {$ref: '#/components/schemas/LedgerSums', description: "Its sums."}
    LedgerLine:
      type: object
      description: "The entries of one booking, pickup or transfer."
      required: [day, at, kind, amounts, net]
      properties:
        reference: {type: string, format: uuid, description: "The ID of the booking, pickup, weigh-in or credit movement. Absent for a transfer."}
        transferId: {type: string, format: uuid, description: "The transfer. Absent on other lines."}
        transferParty: {type: string, description: "Only for a transfer: the party that paid or was paid."}
        transferReference: {type: string, description: "The bank's reference or the receipt number of a transfer or repayment."}
        inCash: {type: boolean, description: "True for a transfer that was recorded as paid in cash. Otherwise absent."}
        day: {type: string, format: date, description: "The day of the line's first entry."}
        at: {type: string, format: date-time, description: "The time of the line's first entry."}
        kind: {type: string, description: "What caused the first entry, such as `booking_paid`, `pickup_paid_at_door` or the kind of a transfer. More may be added."}
        amounts: {type: object, additionalProperties: {type: integer, format: int64}, description: "Minor units by code; positive if owed to the party. Codes with a sum of zero are absent, and more may be added. Earnings and costs: `booking_fee`, `kept_deposit`, `pickups`, `recycled_material`, `orders` (credit spent on orders). Movements of money: `collected_cash` (by a keeper), `cash` (by a crew), `captured` (by the provider), `payout`, `cash_hand_in`, `payment_received`."}
        adjustmentReasons: {type: array, items: {type: string}, description: "The operator's reasons for the adjustments in `amounts`, oldest first."}
        net: {$ref: '#/components/schemas/Money', description: "The sum of `amounts`."}
        taxes: {type: array, items: {$ref: '#/components/schemas/TaxLine'}, description: "The line's sales and refunds, by kind and rate."}
    LedgerTransferKind:
      type: string
      description: >-
        `payout`: the party was paid. `cash_hand_in`: a crew handed in what it collected at the door. `payment_received`: the party paid a debt,
        or the provider paid out the money that it held.
      enum: [payout, cash_hand_in, payment_received]
    NewLedgerTransfer:
      type: object
      additionalProperties: false
      description: "Money that has changed hands."
      required: [party, kind, amount]
      properties:
        party: {type: string, maxLength: 60, pattern: '^(provider|(facility|crew):[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})$', description: "The party's kind and ID, or `provider`."}
        kind: {$ref: '#/components/schemas/LedgerTransferKind', description: "The direction of the transfer."}
        amount: {$ref: '#/components/schemas/LedgerAmount', description: "The amount."}
        reference: {type: string, minLength: 1, maxLength: 100, description: "The bank's reference, or a receipt number. Required, except for `cash_hand_in` and with `inCash`."}
        inCash: {type: boolean, description: "Whether the money changed hands in cash. Default: false."}
    LedgerAmount:
      type: object
      additionalProperties: false
      description: A positive amount in minor units.
      required: [amount, currency]
      properties:
        amount: {type: integer, format: int64, minimum: 1, maximum: 1000000000000, description: 'The amount, in minor units of the currency.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: ISO 4217 currency code.}
    TransferReversal:
      type: object
      additionalProperties: false
      description: "The correction of a transfer that was recorded by mistake."
      required: [reason]
      properties:
        reason: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$', description: "What was wrong. The party can read it."}
    LedgerTransfer:
      type: object
      description: "A recorded transfer."
      required: [transferId, party, kind, amount, day, recordedAt]
      properties:
        transferId: {type: string, format: uuid, description: "The ID."}
        party: {type: string, description: "The party's kind and ID, or an internal account."}
        kind: {$ref: '#/components/schemas/LedgerTransferKind', description: "The direction of the transfer."}
        amount: {$ref: '#/components/schemas/Money', description: "The amount."}
        reference: {type: string, description: "The bank's reference, or a receipt number."}
        inCash: {type: boolean, description: "True if it was recorded as paid in cash. Otherwise absent."}
        day: {type: string, format: date, description: "The day on which it was recorded, in the city's time zone."}
        recordedAt: {type: string, format: date-time, description: "When it was recorded."}
        reversedAt: {type: string, format: date-time, description: "When it was reversed. Absent if the transfer still counts."}
        reversalReason: {type: string, description: "Why it was reversed. Present only with `reversedAt`."}
    LedgerTransferPage:
      type: object
      description: "A page of results."
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/LedgerTransfer'}, description: "The results on this page."}
        nextCursor: {type: string, description: "The cursor of the next page. Absent on the last page."}
    TableReading:
      type: object
      description: How the file was read. Only in the response to the upload.
      required: [encodings, decimalMark, headingLine, fields, columns, sampleRows, skippedCount, skippedRows]
      properties:
        encoding: {type: string, description: Absent for a workbook that stores Unicode.}
        encodings: {type: array, items: {type: string}, description: Values for the parameter `encoding`; empty if `encoding` is absent.}
        decimalMark: {type: string, description: '`point` or `comma`.'}
        headingLine: {type: integer, format: int64, description: 'From 1; 0 if the file has no heading.'}
        fields: {type: array, items: {type: string}, description: The fields that a column can be assigned to.}
        columns: {type: array, items: {$ref: '#/components/schemas/TableColumn'}, description: 'The columns, in file order.'}
        sampleRows: {type: array, items: {$ref: '#/components/schemas/TableSampleRow'}, description: 'The first five usable rows, and up to three later ones with letters outside ASCII.'}
        skippedCount: {type: integer, format: int64, description: 'Rows that were left out, without blank ones.'}
        skippedRows: {type: array, items: {$ref: '#/components/schemas/TableSkippedRow'}, description: 'The first 1,000 skipped rows.'}
    ImportQuestion:
      type: object
      description: Something about a file that only the user can decide. An import without a needed answer fails with 400.
      required: [parameter, options]
      properties:
        parameter: {type: string, description: The query parameter that takes the answer.}
        options: {type: array, items: {$ref: '#/components/schemas/ImportOption'}, description: The possible answers. A dry run without an answer assumes the first.}
        answer: {type: string, description: The parameter's value in the request. Absent if it was not set.}
    ImportOption:
      type: object
      description: A possible answer to a question about a file.
      required: [value, label, examples]
      properties:
        value: {type: string, description: The value for the parameter.}
        label: {type: string, description: "The file's name for the column, branch or sheet. Empty if it has none."}
        examples: {type: array, items: {$ref: '#/components/schemas/ImportExample'}, description: Up to three rows of the file.}
    ImportExample:
      type: object
      description: A row as an answer would read it.
      required: [name, value]
      properties:
        name: {type: string, description: The name in the row.}
        value: {type: string, description: 'What the question is about, as text to show.'}
    TableColumn:
      type: object
      required: [heading, example]
      properties:
        heading: {type: string, description: Empty if the column has none.}
        field: {type: string, description: Absent if the column is ignored.}
        example: {type: string, description: Its first value; empty if it has none.}
    TableSampleRow:
      type: object
      required: [line, values]
      properties:
        line: {type: integer, format: int64, description: 'The line number in the file, counted from 1.'}
        values: {type: object, additionalProperties: {type: string}, description: 'By field. Numbers have a decimal point and no grouping.'}
    TableSkippedRow:
      type: object
      required: [line, reason, text]
      properties:
        line: {type: integer, format: int64, description: 'The line number in the file, counted from 1.'}
        reason: {type: string, description: 'For example `above_heading`, `repeated_heading`, `note` (also totals), `unreadable`, `name_missing`, `place_missing`, `place_outside_city`, `people_missing` or `people_invalid`.'}
        text: {type: string, description: The beginning of the row.}
    Problem:
      type: object
      description: RFC 9457 problem details. `code` is stable. `fields` lists the invalid fields.
      required: [type, title, status, code]
      properties:
        type: {type: string, format: uri-reference, example: 'urn:yike:problem:validation_failed', description: 'URI of the problem type: `urn:yike:problem:` followed by the code.'}
        title: {type: string, example: The request is not valid, description: 'Short summary for people. The wording can change, so programs must use `code`.'}
        status: {type: integer, format: int32, minimum: 400, maximum: 599, example: 400, description: HTTP status code.}
        detail: {type: string, description: Explanation of this occurrence of the problem.}
        instance: {type: string, description: The path of the request that failed.}
        code: {type: string, pattern: '^[a-z][a-z0-9_]*$', example: validation_failed, description: 'Stable, machine-readable problem code.'}
        requestId: {type: string, description: 'ID of the request, for finding it in the logs.'}
        fields:
          type: array
          description: 'The invalid fields, if the problem concerns specific fields.'
          items: {$ref: '#/components/schemas/FieldProblem'}
    FieldProblem:
      type: object
      required: [field, code]
      properties:
        field: {type: string, description: 'JSON path, header, path parameter or query parameter that is invalid.', example: 'lines[0].quantity'}
        code: {type: string, example: out_of_range, description: 'Stable, machine-readable reason why the field is invalid.'}
        message: {type: string, description: Explanation for people.}
  responses:
    BadRequest:
      description: >-
        The request is malformed (`malformed_request`, `validation_failed`), or the cursor is invalid
        (`invalid_cursor`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:validation_failed', title: The request is not valid, status: 400, code: validation_failed, fields: [{field: 'lines[0].quantity', code: out_of_range, message: must be at least 1}]}
    Unauthorized:
      description: The access token is missing or invalid (`unauthenticated`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:unauthenticated', title: A valid token is required, status: 401, code: unauthenticated}
    Forbidden:
      description: The caller does not have the required role (`forbidden`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:forbidden', title: The caller lacks the required role, status: 403, code: forbidden}
    NotFound:
      description: The resource does not exist or does not belong to the caller (`not_found`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:not_found', title: The resource was not found, status: 404, code: not_found}
    CheckoutConflict:
      description: >-
        `nothing_to_pay`: no payment waits for the payer. `checkout_too_late`: less than 90 seconds are left.
        `too_many_checkouts`: there were ten attempts already. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:nothing_to_pay', title: There is nothing to pay, status: 409, code: nothing_to_pay}
    CheckoutRefused:
      description: >-
        `way_not_offered`: the way is not one of `ways`, or `miniProgram` is true in a city without a mini program.
        `openid_required`: `wechat_jsapi` needs `openid`. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:way_not_offered', title: This way to pay is not offered, status: 422, code: way_not_offered}
    BodyTooLarge:
      description: >-
        The request body exceeds the route's size limit (`body_too_large`, or `payload_too_large` from the gateway).
        An import or a site study may also need more memory than the server allows (`memory_limit`). `detail` names the limit.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:body_too_large', title: The body is too large, status: 413, code: body_too_large}
    UnsupportedMediaType:
      description: The media type of the request body is not supported (`unsupported_media_type`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:unsupported_media_type', title: The media type is not supported, status: 415, code: unsupported_media_type}
    TooManyRequests:
      description: The client has exceeded its rate limit (`rate_limited`). The gateway returns this response.
      headers:
        Retry-After: {schema: {type: integer}, description: 'Time to wait before retrying, in seconds.'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:rate_limited', title: Too many requests, status: 429, code: rate_limited}
    Unavailable:
      description: The service is temporarily unavailable (`unavailable`). Retry later.
      headers:
        Retry-After: {schema: {type: integer}, description: 'Time to wait before retrying, in seconds.'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:unavailable', title: The service is temporarily unavailable, status: 503, code: unavailable}
  securitySchemes:
    oauth2:
      type: oauth2
      description: Access tokens from identity-service or any other OIDC issuer.
      flows:
        clientCredentials:
          tokenUrl: /oauth2/token
          scopes: {}
        authorizationCode:
          authorizationUrl: /oauth2/authorize
          tokenUrl: /oauth2/token
          scopes: {openid: Who you are}
