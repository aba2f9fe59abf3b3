/** Takes notices of incidents to Slack-compatible webhooks, Teams, Telegram, CloudEvents receivers, Alertmanager, PagerDuty and mail. Decides nothing. */
package dev.siaga.adapter.notify;
