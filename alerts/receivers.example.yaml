# Receivers that use clustermgr.tmpl. Copy `templates` into your Alertmanager's configuration, and the entries that you
# need under clustermgr-pages or clustermgr-tickets of alertmanager.example.yaml. Replace each REPLACE.
# `clustermgr-exporter alerting template` prints the template.
# In Slack, e-mail, Telegram and WeChat, each update of a group is a new message.
templates: [clustermgr.tmpl]

receivers:
  - name: clustermgr-pages
    slack_configs:
      - api_url: https://hooks.slack.com/services/REPLACE
        channel: '#storage'
        send_resolved: true
        title: '{{ template "clustermgr.title" . }}'
        fallback: '{{ template "clustermgr.title" . }}'
        text: '{{ template "clustermgr.body" . }}'
        mrkdwn_in: [pretext] # the text is plain
    # PagerDuty appends later notifications of a group to the log of its open incident. The title stays, and nobody is
    # paged.
    pagerduty_configs:
      - url: https://events.pagerduty.com/v2/enqueue
        routing_key: REPLACE
        description: '{{ template "clustermgr.title" . }}'
        details: { firing: '{{ template "clustermgr.body" . }}', resolved: '' }
    opsgenie_configs:
      - api_url: https://api.opsgenie.com/
        api_key: REPLACE
        update_alerts: true # otherwise the title of an open alert never changes
        message: '{{ template "clustermgr.title" . }}' # at most 130 characters
        description: '{{ template "clustermgr.body" . }}'
    email_configs:
      - to: storage@example.com
        from: alertmanager@example.com
        smarthost: mail.example.com:587
        require_tls: true
        send_resolved: true
        headers: { Subject: '{{ template "clustermgr.title" . }}' }
        text: '{{ template "clustermgr.body" . }}'
        html: ''
    telegram_configs:
      - api_url: https://api.telegram.org
        bot_token: REPLACE
        chat_id: 1
        parse_mode: ''
        message: '{{ template "clustermgr.message" . }}'
    wechat_configs:
      - api_url: https://qyapi.weixin.qq.com/cgi-bin/
        corp_id: REPLACE
        api_secret: REPLACE
        agent_id: '1'
        to_party: '1'
        send_resolved: true
        message: '{{ template "clustermgr.message" . }}'
